/** Previews and starts a subtree copy or move. A move verifies the copy before deleting the source. */

import { useCallback, useEffect, useState } from 'react';
import type { ExistingRule, NewAclRule, RestorePlan } from '../../../../cluster/api/backups.ts';
import { decodeBytes, strictUtf8 } from '../../../format/bytes.ts';
import { normalizeZnodePath } from '../../../format/znode-path.ts';
import { useTranslate } from '../../../i18n/language-context.tsx';
import { Button } from '../../../ui/button.tsx';
import { Dialog, DialogButtons } from '../../../ui/dialog.tsx';
import { Field, TextInput } from '../../../ui/field.tsx';
import { useOperations } from '../../operations-context.tsx';
import { useCommand } from '../../use-command.ts';
import { useIsRemote } from '../remote/use-is-remote.ts';
import { ExistingRuleField } from './existing-rule.tsx';
import { NewAclField } from './missing-acl-field.tsx';
import { PlanPreview } from './plan-preview.tsx';

const planDebounceMs = 400;

export function CopyDialog(props: {
  readonly path: string;
  readonly mode: 'copy' | 'move';
  readonly onClose: () => void;
}) {
  const t = useTranslate();
  const { path: from, mode, onClose } = props;
  const { startTreeJob, navigate, sendCommand } = useOperations();
  const [input, setInput] = useState(mode === 'copy' ? `${from}-copy` : from);
  const [existing, setExisting] = useState<ExistingRule>('keep');
  const [newAcl, setNewAcl] = useState<NewAclRule>('parent');
  const { state, send, clear } = useCommand('tree.planCopy');
  const move = mode === 'move';
  const to = normalizeZnodePath(input);
  const isValidTarget = to !== from && !to.startsWith(`${from}/`) && to !== '/';
  useEffect(() => {
    clear();
    if (!isValidTarget) return;
    const timer = setTimeout(() => void send({ from, to, existing, newAcl, move }), planDebounceMs);
    return () => clearTimeout(timer);
  }, [from, to, existing, newAcl, move, isValidTarget, send, clear]);
  const plan = state.kind === 'done' ? state.value : null;
  const isReady = plan !== null;
  const contentOf = useCallback(
    async (path: string) => {
      const read = await sendCommand('znode.get', { path: `${from}${path.slice(to.length)}` });
      return read.ok ? strictUtf8(decodeBytes(read.value.data)) : null;
    },
    [sendCommand, from, to],
  );
  const submit = () => {
    if (!isReady) return;
    void startTreeJob({ kind: 'copy', from, to, existing, newAcl, move, confirm: plan.id }).then(({ ok }) => {
      if (ok) navigate({ screen: 'znodes', path: to });
    });
    onClose();
  };
  return (
    <Dialog
      title={t(mode === 'move' ? 'transfer.moveTitle' : 'transfer.copyTitle', { path: from })}
      closeLabel={t('common.close')}
      open
      size="wide"
      onClose={onClose}
    >
      <form
        className="flex flex-col gap-3"
        onSubmit={(event) => {
          event.preventDefault();
          submit();
        }}
      >
        <Field
          label={t('transfer.to')}
          error={isValidTarget || to === from ? null : t('transfer.intoItself')}
          control={(ids) => (
            <TextInput
              {...ids}
              autoFocus
              value={input}
              onChange={({ target }) => setInput(target.value)}
              className="font-mono"
            />
          )}
        />
        <ExistingRuleField value={existing} onChange={setExisting} />
        <PlanPreview state={state} contentOf={contentOf} />
        <NewAclField state={state} value={newAcl} onChange={setNewAcl} />
        <Notes mode={mode} plan={plan} />
        <DialogButtons>
          <Button onClick={onClose}>{t('common.cancel')}</Button>
          <Button
            changes
            type="submit"
            tone={plan?.destroys === true ? 'danger' : 'primary'}
            disabled={!isReady}
          >
            {t(mode === 'move' ? 'transfer.move' : 'transfer.copy')}
          </Button>
        </DialogButtons>
      </form>
    </Dialog>
  );
}

function Notes({ mode, plan }: { readonly mode: 'copy' | 'move'; readonly plan: RestorePlan | null }) {
  const t = useTranslate();
  const isRemote = useIsRemote();
  const skipped = plan?.difference.skipped ?? 0;
  return (
    <ul className="list-disc space-y-1 pl-4 text-ink-2">
      {mode === 'move' && <li>{t('transfer.noRename')}</li>}
      {!isRemote && <li>{t('transfer.versions')}</li>}
      {skipped > 0 && mode === 'copy' && <li>{t('transfer.ephemerals', { count: skipped })}</li>}
      {plan?.destroys === true && (
        <li className="text-bad">{t(isRemote ? 'remoteTree.noBackup' : 'transfer.backupFirst')}</li>
      )}
    </ul>
  );
}

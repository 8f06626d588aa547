/** Dialog that previews the steps and blockers of a membership change, and starts it. */

import { CircleAlert } from 'lucide-react';
import { type RefObject, useState } from 'react';
import type { ChangePlan, ChangeRequest } from '#api/ensemble/changes.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { Checkbox } from '#renderer/ui/checkbox.tsx';
import { ConfirmPhrase } from '#renderer/ui/confirm-phrase.tsx';
import { ConfirmButtons } from '#renderer/ui/confirmation.tsx';
import { Dialog, DialogButtons } from '#renderer/ui/dialog.tsx';
import { useCommand } from '../shared/commands/use-command.ts';
import { useQuery } from '../shared/commands/use-query.ts';
import { FailureText } from '../shared/text/failure-text.tsx';
import { ServerText } from '../shared/text/server-text.tsx';
import { changeTitles, stepDetail, stepLabels } from './change-labels.ts';

export type RequestedChange =
  | { readonly kind: 'promote' | 'replace' | 'remove'; readonly member: number }
  | { readonly kind: 'add' };

const effects = {
  add: 'change.effect.add',
  promote: 'change.effect.promote',
  replace: 'change.effect.replace',
  remove: 'change.effect.remove',
} as const;

export function ChangeDialog(props: {
  readonly change: RequestedChange;
  readonly returnTo: RefObject<HTMLElement | null>;
  readonly onClose: () => void;
}) {
  const t = useTranslate();
  const { change, onClose } = props;
  const [promote, setPromote] = useState(true);
  const request: ChangeRequest = change.kind === 'add' ? { kind: 'add', promote } : change;
  const { query } = useQuery('change.plan', { change: request }, { everyMs: 2_000 });
  const startCommand = useCommand('change.start');
  const plan = query.last?.value ?? null;
  const isReady = plan !== null && plan.refusals.length === 0 && startCommand.state.kind !== 'running';
  const start = async () => {
    const result = await startCommand.send({ change: request });
    if (result.ok) onClose();
  };
  const member = plan?.member ?? ('member' in change ? change.member : 0);
  const title = change.kind === 'add' ? t('change.addTitle') : t(changeTitles[change.kind], { member });
  return (
    <Dialog title={title} closeLabel={t('common.close')} open returnTo={props.returnTo} onClose={onClose}>
      <p className="text-ink-2">
        {member === 0 ? t('change.planning') : t(effects[change.kind], { member })}
      </p>
      {change.kind === 'add' && (
        <div className="mt-3">
          <Checkbox label={t('change.asVoter')} checked={promote} onChange={setPromote} />
        </div>
      )}
      {plan !== null && <Steps plan={plan} />}
      {query.kind === 'failed' && (
        <div role="alert" className="mt-3 text-bad">
          <FailureText failure={query.failure} />
        </div>
      )}
      {startCommand.state.kind === 'failed' && (
        <div role="alert" className="mt-3 text-bad">
          <FailureText failure={startCommand.state.failure} />
        </div>
      )}
      {change.kind === 'remove' ? (
        <div className="mt-4">
          <ConfirmPhrase
            phrase={String(member)}
            request={t('change.typeNumber', { member })}
            action={t('member.remove')}
            disabled={!isReady}
            onConfirm={() => void start()}
          >
            <Button onClick={onClose}>{t('common.cancel')}</Button>
          </ConfirmPhrase>
        </div>
      ) : change.kind === 'replace' ? (
        <ConfirmButtons
          action={t('member.replace')}
          disabled={!isReady}
          onConfirm={() => void start()}
          onCancel={onClose}
        />
      ) : (
        <DialogButtons>
          <Button onClick={onClose}>{t('common.cancel')}</Button>
          <Button changes tone="primary" disabled={!isReady} onClick={() => void start()}>
            {change.kind === 'add' ? t('change.addAction') : t('member.promote')}
          </Button>
        </DialogButtons>
      )}
    </Dialog>
  );
}

function Steps({ plan }: { readonly plan: ChangePlan }) {
  const t = useTranslate();
  return (
    <>
      {plan.refusals.map((refusal) => (
        <div
          key={String(refusal.what)}
          role="alert"
          className="mt-3 flex gap-2 rounded-md bg-bad-soft px-3 py-2 text-bad"
        >
          <CircleAlert size="1rem" className="mt-0.5 shrink-0" aria-hidden />
          <div className="min-w-0">
            <p className="font-medium">
              <ServerText text={refusal.what} />
            </p>
            <p className="text-xs">
              <ServerText text={refusal.meaning} />
            </p>
          </div>
        </div>
      ))}
      <ol className="mt-3 flex flex-col gap-1.5">
        {plan.steps
          .filter(({ done }) => !done)
          .map((planned, index) => (
            <li key={planned.step} className="flex gap-2.5">
              <span className="flex size-5 shrink-0 items-center justify-center rounded-full bg-sunken text-xs font-medium text-ink-2">
                {index + 1}
              </span>
              <span className="min-w-0">
                {t(stepLabels[planned.step])}
                <span className="block text-xs break-all text-ink-3">{stepDetail(t, planned)}</span>
              </span>
            </li>
          ))}
      </ol>
    </>
  );
}

/** Compares a subtree with one on another connection, and can then copy that one here. */
import { useEffect, useState } from 'react';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { Dialog, DialogButtons } from '#renderer/ui/dialog.tsx';
import { useConnections } from '../../clusters-screen/connections/use-connections.ts';
import { CommandResultView } from '../../shared/commands/command-result-view.tsx';
import { useCommand } from '../../shared/commands/use-command.ts';
import { ImportPreview } from '../transfer/import-dialog.tsx';
import { PlannedChanges } from '../transfer/planned-changes.tsx';
import { useFileValue } from '../transfer/use-file-value.ts';
import { type FetchedTree, SourcePicker } from './source-form.tsx';

export function CompareDialog({ path, onClose }: { readonly path: string; readonly onClose: () => void }) {
  const t = useTranslate();
  const { saved } = useConnections();
  const [source, setSource] = useState<FetchedTree | null>(null);
  const [isCopying, setCopying] = useState(false);
  return (
    <Dialog
      title={t('remoteTree.compareTitle', { path })}
      closeLabel={t('common.close')}
      open
      size="wide"
      onClose={onClose}
    >
      {source === null ? (
        <SourcePicker
          others={saved.filter(({ isAsked }) => !isAsked)}
          path={path}
          onFetched={setSource}
          onClose={onClose}
        />
      ) : isCopying ? (
        <ImportPreview {...source} initialPath={path} onClose={onClose} />
      ) : (
        <Comparison source={source} path={path} onCopy={() => setCopying(true)} onClose={onClose} />
      )}
    </Dialog>
  );
}

function Comparison(props: {
  readonly source: FetchedTree;
  readonly path: string;
  readonly onCopy: () => void;
  readonly onClose: () => void;
}) {
  const t = useTranslate();
  const { path } = props;
  const { file, name, root } = props.source;
  const { state, send } = useCommand('tree.plan');
  // The plan of a replacement lists the differences in both directions.
  useEffect(() => {
    void send({ file, path, existing: 'replace', confirm: null, compare: true });
  }, [send, file, path]);
  const contentOf = useFileValue(file, state.kind === 'done' ? state.value : null);
  return (
    <div className="flex flex-col gap-3">
      <p className="text-ink-2">{t('remoteTree.comparedWith', { name, path: root })}</p>
      <CommandResultView state={state} waiting={t('bulk.comparing')}>
        {({ difference }) => <PlannedChanges difference={difference} contentOf={contentOf} isComparison />}
      </CommandResultView>
      <DialogButtons>
        <Button onClick={props.onClose}>{t('common.close')}</Button>
        <Button changes tone="primary" disabled={state.kind !== 'done'} onClick={props.onCopy}>
          {t('remoteTree.copyHere')}
        </Button>
      </DialogButtons>
    </div>
  );
}

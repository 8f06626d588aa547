/** Copies a remote subtree into a new local ensemble. */

import { useState } from 'react';
import { defaultEngine, type EngineName, engineNames, engineTitles } from '#api/engine/engines.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { entryRoutes } from '#renderer/store/route.ts';
import { Button } from '#renderer/ui/button.tsx';
import { Checkbox } from '#renderer/ui/checkbox.tsx';
import { Dialog, DialogButtons } from '#renderer/ui/dialog.tsx';
import { FactList } from '#renderer/ui/fact-list.tsx';
import { Segmented } from '#renderer/ui/segmented.tsx';
import { CommandError } from '../../shared/commands/command-error.tsx';
import type { CommandState } from '../../shared/commands/use-command.ts';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { TreeWarnings } from '../../shared/text/tree-warnings.tsx';
import { useFormats } from '../../shared/text/use-formats.ts';
import { RateLimit, ReadProgress } from './read-progress.tsx';
import { UnreadableList } from './unreadable-list.tsx';
import { type OutcomeOf, useTreeRead } from './use-tree-read.ts';

export function RehearseDialog({ path, onClose }: { readonly path: string; readonly onClose: () => void }) {
  const t = useTranslate();
  const [engine, setEngine] = useState<EngineName>(defaultEngine);
  const [keepAcls, setKeepAcls] = useState(false);
  const [state, setState] = useState<CommandState<OutcomeOf<'rehearsal'>>>({ kind: 'idle' });
  const { read, view } = useTreeRead('rehearsal');
  const start = async () => {
    setState({ kind: 'running' });
    const result = await read({ kind: 'rehearse', path, engine, keepAcls });
    setState(result.ok ? { kind: 'done', value: result.value } : { kind: 'failed', failure: result.error });
  };
  return (
    <Dialog
      title={t('remoteTree.rehearseTitle', { path })}
      closeLabel={t('common.close')}
      open
      size="wide"
      onClose={onClose}
    >
      {state.kind === 'done' ? (
        <Created rehearsal={state.value} onClose={onClose} />
      ) : (
        <div className="flex flex-col gap-3">
          <p className="text-ink-2">{t('remoteTree.rehearseHelp')}</p>
          {state.kind === 'running' ? (
            <ReadProgress view={view} />
          ) : (
            <>
              <Segmented
                label={t('remoteTree.engine')}
                value={engine}
                choices={engineNames.map((value) => ({ value, label: engineTitles[value] }))}
                onChoose={setEngine}
              />
              <div className="flex flex-col gap-1">
                <Checkbox label={t('remoteTree.keepAcls')} checked={keepAcls} onChange={setKeepAcls} />
                <p className="text-xs text-ink-3">{t('remoteTree.keepAclsHelp')}</p>
              </div>
            </>
          )}
          <RateLimit />
          <CommandError state={state} />
          <DialogButtons>
            <Button onClick={onClose}>{t('common.cancel')}</Button>
            <Button tone="primary" disabled={state.kind === 'running'} onClick={() => void start()}>
              {t('remoteTree.createEnsemble')}
            </Button>
          </DialogButtons>
        </div>
      )}
    </Dialog>
  );
}

function Created(props: { readonly rehearsal: OutcomeOf<'rehearsal'>; readonly onClose: () => void }) {
  const t = useTranslate();
  const { bytes, count } = useFormats();
  const { visitConsole } = useOperations();
  const { znodes, skipped, sizeBytes, unreadable, connect, dataFolder, console: address } = props.rehearsal;
  return (
    <div className="flex flex-col gap-3">
      <p role="status">
        {t('transfer.saved', { znodes: count(znodes), size: bytes(sizeBytes) })}{' '}
        {skipped > 0 && t('transfer.skippedEphemerals', { count: skipped })}
      </p>
      <TreeWarnings warnings={props.rehearsal.warnings} />
      <UnreadableList unreadable={unreadable} />
      <FactList
        facts={[
          { name: t('remoteTree.connectString'), value: connect },
          { name: t('remoteTree.dataFolder'), value: dataFolder },
        ]}
      />
      <p className="text-ink-2">{t('remoteTree.rehearsalReady')}</p>
      <DialogButtons>
        <Button onClick={props.onClose}>{t('common.close')}</Button>
        <Button onClick={() => visitConsole(address, entryRoutes.znodes)}>
          {t('remoteTree.browseCopy')}
        </Button>
        <Button autoFocus tone="primary" onClick={() => visitConsole(address, entryRoutes.drills)}>
          {t('remoteTree.openDrills')}
        </Button>
      </DialogButtons>
    </div>
  );
}

/** Exports subtrees to files as soon as the dialog opens, and shows each result. */

import { useCallback, useEffect, useState } from 'react';
import type { ExportOutcome } from '#api/recovery/backups.ts';
import { escapeControls } from '#base/command-text.ts';
import type { Result } from '#base/result.ts';
import { exportName, saveExport } from '#renderer/bridge/transfer-operations.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { Failure } from '#renderer/store/failure.ts';
import { Button } from '#renderer/ui/button.tsx';
import { Dialog, DialogButtons } from '#renderer/ui/dialog.tsx';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { FailureText } from '../../shared/text/failure-text.tsx';
import { TreeWarnings } from '../../shared/text/tree-warnings.tsx';
import { useFormats } from '../../shared/text/use-formats.ts';
import { RateLimit, ReadProgress } from '../remote/read-progress.tsx';
import { UnreadableList } from '../remote/unreadable-list.tsx';
import { useIsRemote } from '../remote/use-is-remote.ts';
import { useTreeRead } from '../remote/use-tree-read.ts';

/** Browsers prompt or block when a page starts many downloads. */
const filesMax = 20;

interface ExportResult {
  readonly path: string;
  readonly outcome: Result<ExportOutcome, Failure>;
}

export function ExportDialog(props: { readonly paths: readonly string[]; readonly onClose: () => void }) {
  const t = useTranslate();
  const isRemote = useIsRemote();
  const { download, view } = useDownload(isRemote);
  const [saved, setSaved] = useState<readonly ExportResult[]>([]);
  const pathsKey = props.paths.slice(0, filesMax).join('\n');
  const paths = pathsKey.split('\n');
  const isRunning = saved.length < paths.length;
  useEffect(() => {
    let isOpen = true;
    const saveAll = async () => {
      for (const path of pathsKey.split('\n')) {
        if (!isOpen) return;
        const outcome = await download(path);
        if (isOpen) setSaved((before) => [...before, { path, outcome }]);
      }
    };
    // The delay prevents a download if the dialog unmounts immediately.
    const timer = setTimeout(() => void saveAll(), 50);
    return () => {
      isOpen = false;
      clearTimeout(timer);
    };
  }, [pathsKey, download]);
  return (
    <Dialog title={t('tree.download')} closeLabel={t('common.close')} open onClose={props.onClose}>
      <ul className="flex flex-col gap-2" aria-live="polite">
        {paths.map((path) => (
          <li key={path}>
            <p className="font-mono text-xs break-all">{escapeControls(path)}</p>
            <Outcome saved={saved.find((candidate) => candidate.path === path)} />
          </li>
        ))}
      </ul>
      {props.paths.length > filesMax && (
        <p className="mt-2 text-warn">{t('transfer.tooManyFiles', { max: filesMax })}</p>
      )}
      {isRemote && isRunning && (
        <div className="mt-3 flex flex-col gap-2">
          <ReadProgress view={view} />
          <RateLimit />
        </div>
      )}
      <p className="mt-3 text-ink-2">{t(isRemote ? 'remoteTree.exportFormat' : 'transfer.exportFormat')}</p>
      <DialogButtons>
        <Button onClick={props.onClose}>{t(isRemote && isRunning ? 'common.cancel' : 'common.close')}</Button>
      </DialogButtons>
    </Dialog>
  );
}

/** A remote export is a cancellable operation with progress. */
function useDownload(isRemote: boolean) {
  const { download, sendCommand } = useOperations();
  const { read, view } = useTreeRead('export');
  const downloadRemote = useCallback(
    async (path: string): Promise<ExportResult['outcome']> => {
      const opened = await sendCommand('tree.openFile', { name: exportName(path) });
      if (!opened.ok) return opened;
      const exported = await read({ kind: 'export', path, ...opened.value });
      if (!exported.ok) return exported;
      const saved = await saveExport(sendCommand, path, { ...opened.value, ...exported.value });
      return saved.ok ? exported : saved;
    },
    [sendCommand, read],
  );
  return { download: isRemote ? downloadRemote : download, view };
}

function Outcome({ saved }: { readonly saved: ExportResult | undefined }) {
  const t = useTranslate();
  const { bytes, count } = useFormats();
  if (saved === undefined) return <p className="text-ink-3">{t('transfer.saving')}</p>;
  if (!saved.outcome.ok)
    return (
      <div className="text-bad">
        <FailureText failure={saved.outcome.error} />
      </div>
    );
  const { znodes, skipped, sizeBytes, unreadable, warnings } = saved.outcome.value;
  return (
    <>
      {' '}
      <p>
        {t('transfer.saved', { znodes: count(znodes), size: bytes(sizeBytes) })}{' '}
        {skipped > 0 && t('transfer.skippedEphemerals', { count: skipped })}
      </p>
      <TreeWarnings warnings={warnings} />
      <UnreadableList unreadable={unreadable} />
    </>
  );
}

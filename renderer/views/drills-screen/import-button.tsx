/** Imports a drill, a campaign or results, chosen or dropped. A drill opens at its briefing, never at its source. */
import { FileUp } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import { sharedFileBytesMax } from '#api/drills/drill-sharing.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { Route } from '#renderer/store/route.ts';
import { useBlocked } from '#renderer/ui/blocked.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { Dialog } from '#renderer/ui/dialog.tsx';
import { CommandError } from '../shared/commands/command-error.tsx';
import { useCommand } from '../shared/commands/use-command.ts';
import { useOperations } from '../shared/context/operations-context.tsx';

export function ImportButton() {
  const t = useTranslate();
  const { navigate, upload, read } = useOperations();
  const { state, send, reject, clear } = useCommand('drill.import');
  const [isImporting, setImporting] = useState(false);
  const isBlocked = useBlocked() !== null;
  const picker = useRef<HTMLInputElement>(null);

  /** Returns the page that shows what was imported. */
  async function importFile(file: File): Promise<Route | null> {
    const what = t('sharing.tooLarge', { name: file.name, size: sharedFileBytesMax / 1024 ** 2 });
    const uploaded = file.size > sharedFileBytesMax ? null : await upload(file, () => undefined);
    if (!uploaded?.ok) reject(uploaded?.error ?? { code: 'invalidInput', what });
    const imported = uploaded?.ok ? await send({ file: uploaded.value }) : null;
    if (!imported?.ok) return null;
    const { value } = imported;
    if (value.kind === 'drills')
      return { screen: 'drills', drill: value.drills[0] ?? null, run: null, engine: value.engine };
    await Promise.all([
      read('drill.players', {}),
      read('drill.history', { drill: null, player: value.name }),
    ]);
    return { screen: 'drills', part: 'history', player: value.name };
  }

  async function importFiles(files: readonly File[]): Promise<void> {
    if (isBlocked || isImporting) return;
    setImporting(true);
    const routes: (Route | null)[] = [];
    for (const file of files) if (!routes.includes(null)) routes.push(await importFile(file));
    setImporting(false);
    if (routes[0] && !routes.includes(null)) navigate(routes[0]);
  }

  useDroppedFiles((dropped) => void importFiles(dropped));
  return (
    <>
      <Button
        changes
        title={t('sharing.importHelp')}
        disabled={isImporting}
        icon={<FileUp size="0.875rem" aria-hidden />}
        onClick={() => picker.current?.click()}
      >
        {t('files.import')}
      </Button>
      <input
        ref={picker}
        type="file"
        multiple
        hidden
        aria-label={t('files.import')}
        onChange={({ target }) => {
          void importFiles([...(target.files ?? [])]);
          target.value = '';
        }}
      />
      <Dialog
        title={t('sharing.importFailed')}
        closeLabel={t('common.close')}
        open={state.kind === 'failed'}
        onClose={clear}
      >
        <CommandError state={state} />
      </Dialog>
    </>
  );
}

/** Handles files dropped anywhere in the window. */
function useDroppedFiles(onDrop: (files: readonly File[]) => void): void {
  const latest = useRef(onDrop);
  useEffect(() => {
    latest.current = onDrop;
  });
  useEffect(() => {
    const handleDragOver = (event: DragEvent) => event.preventDefault();
    const handleDrop = (event: DragEvent) => {
      event.preventDefault();
      latest.current([...(event.dataTransfer?.files ?? [])]);
    };
    addEventListener('dragover', handleDragOver);
    addEventListener('drop', handleDrop);
    return () => {
      removeEventListener('dragover', handleDragOver);
      removeEventListener('drop', handleDrop);
    };
  }, []);
}

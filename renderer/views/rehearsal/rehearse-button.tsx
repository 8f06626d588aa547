/** Starts a rehearsal on the data directories of a diagnosis, and goes to its console. */

import { Play } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import { useTranslate } from '../../i18n/language-context.tsx';
import type { EvidenceFile } from '../../store/diagnosis.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { ProgressBar } from '../../ui/progress-bar.tsx';
import { CommandError } from '../command-error.tsx';
import { useOperations } from '../operations-context.tsx';
import type { CommandState } from '../use-command.ts';

export function RehearseButton({ files }: { readonly files: readonly EvidenceFile[] }) {
  const t = useTranslate();
  const { openCopies } = useOperations();
  const [state, setState] = useState<CommandState<null>>({ kind: 'idle' });
  const request = useRef<AbortController>(null);
  useEffect(() => {
    return () => request.current?.abort();
  }, []);

  async function start(): Promise<void> {
    request.current = new AbortController();
    const { signal } = request.current;
    setState({ kind: 'running' });
    const failure = await openCopies(files, {
      open: [],
      rehearse: true,
      signal,
      onProgress: () => undefined,
    });
    if (!signal.aborted) setState(failure === null ? { kind: 'idle' } : { kind: 'failed', failure });
  }

  function cancel(): void {
    request.current?.abort();
    setState({ kind: 'idle' });
  }

  return (
    <>
      <Button icon={<Play size="0.875rem" aria-hidden />} onClick={() => void start()}>
        {t('rehearsal.start')}
      </Button>
      <Dialog
        title={t('rehearsal.start')}
        closeLabel={t('common.cancel')}
        open={state.kind !== 'idle'}
        onClose={cancel}
      >
        <p className="mb-3 text-ink-2">{t('rehearsal.introduction')}</p>
        {state.kind === 'running' && <ProgressBar label={t('start.creating')} done={null} />}
        <CommandError state={state} />
      </Dialog>
    </>
  );
}

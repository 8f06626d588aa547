/** Opens copies of ZooKeeper's data directories in a console of their own. */
import { FolderOpen } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { entryRoutes, type Route } from '#renderer/store/route.ts';
import { Button } from '#renderer/ui/button.tsx';
import { Dialog, DialogBoundary, DialogButtons } from '#renderer/ui/dialog.tsx';
import { Panel } from '#renderer/ui/panel.tsx';
import { ProgressBar } from '#renderer/ui/progress-bar.tsx';
import { CommandError } from '../../shared/commands/command-error.tsx';
import { PathField } from '../../shared/commands/path-field.tsx';
import type { CommandState } from '../../shared/commands/use-command.ts';
import { useOperations } from '../../shared/context/operations-context.tsx';

interface Sources {
  /** The initial paths. */
  readonly paths?: readonly string[];
}

export function OpenCopiesPanel(sources: Sources) {
  const t = useTranslate();
  return (
    <Panel title={t('copies.title')}>
      <div className="flex flex-col items-start gap-2 px-3 pb-3">
        <p className="text-xs text-ink-2">{t('copies.introduction')}</p>
        <OpenCopiesButton {...sources} label={t('copies.open')} />
      </div>
    </Panel>
  );
}

function OpenCopiesButton({ label, ...sources }: Sources & { readonly label: string }) {
  const [isOpen, setOpen] = useState(false);
  const close = () => setOpen(false);
  return (
    <>
      <Button icon={<FolderOpen size="0.875rem" aria-hidden />} onClick={() => setOpen(true)}>
        {label}
      </Button>
      {isOpen && (
        <DialogBoundary onClose={close}>
          <OpenCopiesDialog {...sources} onClose={close} />
        </DialogBoundary>
      )}
    </>
  );
}

export function useOpenCopies() {
  const { openCopies } = useOperations();
  const [state, setState] = useState<CommandState<null>>({ kind: 'idle' });
  const [done, setDone] = useState<number | null>(null);
  const request = useRef<AbortController>(null);
  useEffect(() => {
    return () => request.current?.abort();
  }, []);
  const open = async (paths: readonly string[], route: Route, rehearse = false) => {
    request.current = new AbortController();
    setState({ kind: 'running' });
    const { signal } = request.current;
    const failure = await openCopies(paths, {
      route,
      rehearse,
      signal,
      onProgress: (progress) => setDone(progress.done),
    });
    setState(failure === null ? { kind: 'idle' } : { kind: 'failed', failure });
  };
  return { state, done, open };
}

function OpenCopiesDialog({ paths: initial = [], onClose }: Sources & { readonly onClose: () => void }) {
  const t = useTranslate();
  const { state, done, open } = useOpenCopies();
  const [paths, setPaths] = useState(initial);
  const named = paths.filter((path) => path !== '');
  const fields = paths.at(-1) === '' ? paths : [...paths, ''];
  return (
    <Dialog title={t('copies.title')} closeLabel={t('common.close')} open onClose={onClose}>
      <form
        className="flex flex-col gap-2"
        onSubmit={(event) => {
          event.preventDefault();
          void open(named, entryRoutes.overview);
        }}
      >
        <p className="text-ink-2">{t('copies.pathHelp')}</p>
        {fields.map((path, index) => (
          <PathField
            // biome-ignore lint/suspicious/noArrayIndexKey: fields are only added at the end.
            key={index}
            kind="folder"
            label={t('copies.path', { number: index + 1 })}
            value={path}
            onChange={(changed) => setPaths(fields.with(index, changed))}
          />
        ))}
        {state.kind === 'running' && <ProgressBar label={t('diagnose.reading')} done={done} />}
        <CommandError state={state} />
        <DialogButtons>
          <Button onClick={onClose}>{t('common.cancel')}</Button>
          <Button tone="primary" type="submit" disabled={state.kind === 'running' || named.length === 0}>
            {t('copies.compare')}
          </Button>
        </DialogButtons>
      </form>
    </Dialog>
  );
}

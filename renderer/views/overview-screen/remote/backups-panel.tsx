/** The backups of a remote ensemble, on its Overview. */
import { useState } from 'react';
import type { RemoteBackup } from '#api/recovery/backups.ts';
import type { RemoteEnsembleView } from '#api/remote/connections.ts';
import { readTerminalKey } from '#renderer/bridge/console-navigation.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { entryRoutes } from '#renderer/store/route.ts';
import { Button } from '#renderer/ui/button.tsx';
import { Panel } from '#renderer/ui/panel.tsx';
import { ProgressBar } from '#renderer/ui/progress-bar.tsx';
import { Tag } from '#renderer/ui/tag.tsx';
import { useSavedConnection } from '../../incidents-screen/diagnose-outage.tsx';
import type { Hosts } from '../../incidents-screen/host-fields.tsx';
import { HostsDialog } from '../../incidents-screen/hosts-dialog.tsx';
import { useOpenCopies } from '../../recovery-screen/copies/open-copies.tsx';
import { CommandError } from '../../shared/commands/command-error.tsx';
import { useCommand } from '../../shared/commands/use-command.ts';
import { useQuery } from '../../shared/commands/use-query.ts';
import { FailureText } from '../../shared/text/failure-text.tsx';
import { ServerText } from '../../shared/text/server-text.tsx';
import { useAge } from '../../shared/text/use-age.ts';
import { useFormats } from '../../shared/text/use-formats.ts';

const shownMax = 3;

export function ConnectionBackupsPanel({ remote }: { readonly remote: RemoteEnsembleView }) {
  const t = useTranslate();
  const ageOf = useAge();
  const saved = useSavedConnection(remote);
  const { hosts: sources = [], sudo = false } = saved;
  const [take, cancel] = [useCommand('remoteBackup.take'), useCommand('remoteBackup.cancel')];
  const { query, refetch } = useQuery(
    'remoteBackup.list',
    {},
    { everyMs: take.state.kind === 'running' ? 1_000 : 10_000 },
  );
  const [isAsking, setAsking] = useState(false);
  const { backups = [], unreadable = [], activity = null } = query.last?.value ?? {};
  const last = backups.findLast(({ incomplete }) => incomplete === undefined);
  const isRunning = take.state.kind === 'running' || activity !== null;
  const takeFrom = (hosts: Hosts) => void take.send({ ...hosts, key: readTerminalKey() }).then(refetch);
  const start = () => (sources.length === 0 ? setAsking(true) : takeFrom({ sources, sudo }));
  return (
    <Panel
      title={t('backups.title')}
      aside={
        <div className="flex gap-2">
          {isRunning && <Button onClick={() => void cancel.send({})}>{t('common.cancel')}</Button>}
          <Button disabled={isRunning} onClick={start}>
            {t('backups.take')}
          </Button>
        </div>
      }
    >
      <div className="flex flex-col gap-1 px-3 pb-3 break-words">
        {query.last && (
          <p className="font-medium">
            {last === undefined
              ? t('backups.remote.none')
              : t('backups.remote.last', { age: ageOf(last.takenAtMs) })}
          </p>
        )}
        <p className="text-xs text-ink-2">
          {t('backups.remote.help')}{' '}
          {sources.length > 0 && t('backups.remote.from', { hosts: sources.join(', ') })}
        </p>
        {isRunning && (
          <p role="status">
            <ServerText text={activity || t('command.running')} />
          </p>
        )}
        {take.state.kind === 'done' &&
          take.state.value.notes.map((note) => (
            <p key={String(note)} className="text-xs text-warn">
              <ServerText text={note} />
            </p>
          ))}
        {unreadable.map(({ name, problem }) => (
          <p key={name} className="text-xs text-bad">
            {t('backups.unreadable', { name })} <ServerText text={problem} />
          </p>
        ))}
        {query.kind === 'failed' && <FailureText failure={query.failure} />}
        <CommandError state={take.state} />
        <CommandError state={cancel.state} />
      </div>
      {backups.length > 0 && <BackupRows backups={backups} />}
      {isAsking && <HostsDialog connection={saved} onSaved={takeFrom} onClose={() => setAsking(false)} />}
    </Panel>
  );
}

function BackupRows({ backups }: { readonly backups: readonly RemoteBackup[] }) {
  const t = useTranslate();
  const ageOf = useAge();
  const { bytes, count } = useFormats();
  const { state, done, open } = useOpenCopies();
  const [showsAll, setShowsAll] = useState(false);
  const isOpening = state.kind === 'running';
  return (
    <>
      <ul>
        {backups
          .slice(showsAll ? 0 : -shownMax)
          .reverse()
          .map(({ file, takenAtMs, znodes, sizeBytes, incomplete }) => (
            <li key={file} className="flex flex-wrap items-center gap-2 border-t border-line px-3 py-2">
              <div className="min-w-0 grow basis-64">
                <p className="flex flex-wrap items-center gap-x-3">
                  {ageOf(takenAtMs)}
                  <span className="text-ink-2">
                    {t('backups.remote.size', { znodes: count(znodes), size: bytes(sizeBytes) })}
                  </span>
                  {incomplete && <Tag tone="warn">{t('backups.remote.incomplete')}</Tag>}
                </p>
                <p className="font-mono text-xs break-all text-ink-2">{file}</p>
              </div>
              <div className="flex gap-2">
                <Button disabled={isOpening} onClick={() => void open([file], entryRoutes.znodes)}>
                  {t('backups.remote.browse')}
                </Button>
                <Button disabled={isOpening} onClick={() => void open([file], entryRoutes.overview, true)}>
                  {t('backups.remote.rehearse')}
                </Button>
              </div>
            </li>
          ))}
      </ul>
      <div className="flex flex-col gap-2 px-3 pb-2 empty:hidden">
        {!showsAll && backups.length > shownMax && (
          <Button tone="quiet" onClick={() => setShowsAll(true)}>
            {t('backups.remote.all', { total: backups.length })}
          </Button>
        )}
        {isOpening && <ProgressBar label={t('app.opening')} done={done} />}
        <CommandError state={state} />
      </div>
    </>
  );
}

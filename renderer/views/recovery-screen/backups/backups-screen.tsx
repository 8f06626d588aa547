/** The Backups screen: the backup list, or the point-in-time restore view. */
import { History } from 'lucide-react';
import type { BackupList, BackupView } from '#api/recovery/backups.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectIsLive, selectRoute } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { Message } from '#renderer/ui/message.tsx';
import { Panel } from '#renderer/ui/panel.tsx';
import { CommandButton } from '../../shared/commands/command-button.tsx';
import { RunningJobs } from '../../shared/commands/running-jobs.tsx';
import { useQuery } from '../../shared/commands/use-query.ts';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { FailureText } from '../../shared/text/failure-text.tsx';
import { ArchivePanel } from './archive-panel.tsx';
import { BackupPanel } from './backup-panel.tsx';
import { BackupsTable } from './backups-table.tsx';
import { CoverageBar } from './coverage-bar.tsx';
import { ImportPanel } from './import-panel.tsx';
import { RestoreScreen } from './restore-screen.tsx';
import { SchedulePanel } from './schedule-panel.tsx';
import { useCoverage } from './use-coverage.ts';

export function BackupsScreen() {
  const t = useTranslate();
  const live = useSelect(selectIsLive);
  const route = useSelect(selectRoute);
  const { query, refetch } = useQuery('backup.list', {}, { everyMs: 5_000 });
  const backupsRoute = route.screen === 'backups' ? route : null;
  const list = query.last?.value ?? null;
  if (list === null) {
    if (query.kind !== 'failed') return <Message kind="waiting" title={t('backups.loading')} />;
    return (
      <Message
        kind="failed"
        title={t('backups.listFailed')}
        detail={<FailureText failure={query.failure} />}
      />
    );
  }
  return (
    <div className={classNames('@container flex grow flex-col gap-2.5 p-2.5', !live && 'grayscale')}>
      {backupsRoute !== null && backupsRoute.restoring !== null ? (
        <RestoreScreen
          list={list}
          backup={backupsRoute.backup}
          restoring={backupsRoute.restoring}
          onDone={refetch}
        />
      ) : (
        <BackupsOverview list={list} selected={backupsRoute?.backup ?? null} onChanged={refetch} />
      )}
    </div>
  );
}

function BackupsOverview(props: {
  readonly list: BackupList;
  readonly selected: string | null;
  readonly onChanged: () => void;
}) {
  const t = useTranslate();
  const { navigate } = useOperations();
  const { list, onChanged } = props;
  const coverage = useCoverage(list);
  const selected: BackupView | null =
    list.backups.find(({ name }) => name === props.selected) ?? list.backups.at(-1) ?? null;
  return (
    <>
      <CoverageBar coverage={coverage} selected={selected?.name ?? null} />
      <RunningJobs />
      <div className="grid items-start gap-2.5 @4xl:grid-cols-[minmax(0,3fr)_minmax(0,2fr)]">
        <div className="flex min-w-0 flex-col gap-2.5">
          <Panel
            title={t('backups.title')}
            aside={
              <div className="flex gap-2">
                <Button
                  icon={<History size="0.875rem" aria-hidden />}
                  onClick={() =>
                    navigate({ screen: 'backups', backup: null, restoring: { path: '/', before: null } })
                  }
                >
                  {t('backups.pointInTimeRestore')}
                </Button>
                <CommandButton name="backup.take" input={{ to: null }} tone="primary" onDone={onChanged}>
                  {t('backups.take')}
                </CommandButton>
              </div>
            }
          >
            <BackupsTable list={list} selected={selected?.name ?? null} />
          </Panel>
          <SchedulePanel
            schedule={list.schedule}
            newest={
              list.backups.findLast(({ cluster, early }) => cluster === list.cluster && early !== true) ??
              null
            }
            onChanged={onChanged}
          />
        </div>
        <div className="flex min-w-0 flex-col gap-2.5">
          {selected !== null && (
            <BackupPanel key={selected.name} backup={selected} coverage={coverage} onChanged={onChanged} />
          )}
          <ImportPanel onDone={onChanged} />
          <ArchivePanel />
        </div>
      </div>
    </>
  );
}

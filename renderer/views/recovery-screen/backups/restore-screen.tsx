/** The point-in-time restore view. The selection is in the URL so that the log and the events can link to it. */
import { ArrowLeft } from 'lucide-react';
import type { BackupList } from '#api/recovery/backups.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { type RestoreRouteTarget, routeHash } from '#renderer/store/route.ts';
import { selectEnsemble } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Banner } from '#renderer/ui/banner.tsx';
import { Message } from '#renderer/ui/message.tsx';
import { Panel } from '#renderer/ui/panel.tsx';
import { RunningJobs } from '../../shared/commands/running-jobs.tsx';
import { RestorePanel } from './restore-panel.tsx';
import { RestorePointsPanel } from './restore-points-panel.tsx';

export function RestoreScreen(props: {
  readonly list: BackupList;
  readonly backup: string | null;
  readonly restoring: RestoreRouteTarget;
  readonly onDone: () => void;
}) {
  const t = useTranslate();
  const { list, backup, restoring, onDone } = props;
  const hasLeader = useSelect((state) => selectEnsemble(state)?.leader !== null);
  const isSelected = backup !== null || restoring.before !== null;
  return (
    <>
      <header className="flex items-center gap-3 px-1">
        <a
          href={routeHash({ screen: 'backups', backup: null, restoring: null })}
          className="inline-flex items-center gap-1 rounded text-ink-2 underline-offset-2 hover:underline"
        >
          <ArrowLeft size="0.875rem" aria-hidden />
          {t('backups.all')}
        </a>
        <h2 className="text-lg font-semibold">{t('restore.title')}</h2>
      </header>
      {!hasLeader && (
        <div className="overflow-hidden rounded-lg">
          <Banner
            tone="warn"
            action={
              <a
                href={routeHash({ screen: 'recovery', method: null, member: null })}
                className="font-medium whitespace-nowrap underline underline-offset-2"
              >
                {t('nav.recovery')}
              </a>
            }
          >
            {t('restore.noQuorum')}
          </Banner>
        </div>
      )}
      <RunningJobs />
      <div className="grid grow items-start gap-2.5 @4xl:grid-cols-[minmax(0,1fr)_minmax(0,1fr)]">
        <RestorePointsPanel list={list} backup={backup} restoring={restoring} />
        {isSelected ? (
          <RestorePanel
            key={`${backup} ${restoring.before}`}
            list={list}
            backup={backup}
            restoring={restoring}
            onDone={onDone}
          />
        ) : (
          <Panel title={t('restore.preview')}>
            <Message kind="empty" title={t('restore.chooseFirst')} detail={t('restore.chooseFirstHelp')} />
          </Panel>
        )}
      </div>
    </>
  );
}

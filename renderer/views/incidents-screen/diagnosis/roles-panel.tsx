/** The chart of each server's roles, epochs and starts over time. */

import { loggedTime, periodText } from '#api/outage/logged-time.ts';
import { type LoggedRole, loggedRoles, type OutageDiagnosis } from '#api/outage/outage-diagnosis.ts';
import { escapeControls } from '#base/command-text.ts';
import { roleText } from '#features/production/outage/diagnosis/report/labels.ts';
import { layOutRoleChart, type RoleChart } from '#features/production/outage/diagnosis/report/role-chart.ts';
import { diagnosisReportMessages as messages } from '#i18n/messages/diagnosis-report.en.ts';
import { useLocalize } from '#renderer/i18n/language-context.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { Panel } from '#renderer/ui/panel.tsx';

const roleClasses: Readonly<Record<LoggedRole, string>> = {
  leader: 'bg-accent text-on-accent',
  standalone: 'bg-accent text-on-accent',
  follower: 'bg-ok-soft text-ok shadow-[inset_0_-2px]',
  observer: 'bg-accent-soft text-ink',
  looking: 'bg-warn-soft text-warn shadow-[inset_0_-2px]',
  down: 'bg-bad-soft text-bad shadow-[inset_0_-2px]',
  unknown: 'bg-line text-ink-2',
};
const startClass = 'border-l-2 border-ink';
const causeClass = 'border-l-2 border-dashed border-bad';

export function RolesPanel({ diagnosis }: { readonly diagnosis: OutageDiagnosis }) {
  const localize = useLocalize();
  const chart = layOutRoleChart(diagnosis);
  if (chart === null) return null;
  const notes = [messages.chartHelp, ...(chart.isTruncated ? [messages.chartTruncated] : [])];
  return (
    <Panel title={localize(messages.servers)}>
      <div className="grid grid-cols-[fit-content(14rem)_minmax(0,1fr)] items-center gap-x-4 px-3 pb-3">
        {chart.rows.map((row) => (
          <ServerRow key={row.server.name} row={row} causeLeft={chart.causeLeft} />
        ))}
        <div aria-hidden className="relative col-start-2 h-8 text-2xs text-ink-3">
          {chart.ticks.map(({ left, time, date }) => (
            <span
              key={left}
              style={{ left: `${left}%` }}
              className="absolute border-l border-line-strong pl-1 whitespace-nowrap"
            >
              {time}
              <br />
              {date}
            </span>
          ))}
        </div>
        <div className="col-span-2 mt-2 flex flex-wrap items-center gap-x-2 gap-y-1 text-xs text-ink-2 *:px-1.5">
          {loggedRoles
            .filter((role) =>
              chart.rows.some(({ periods }) => periods.some((period) => period.role === role)),
            )
            .map((role) => (
              <span key={role} className={classNames('rounded', roleClasses[role])}>
                {localize(messages[role])}
              </span>
            ))}
          <span className={startClass}>{localize(messages.started)}</span>
          {chart.causeLeft !== null && <span className={causeClass}>{localize(messages.firstEvidence)}</span>}
        </div>
        <p className="col-span-2 mt-1.5 text-xs text-ink-3">{notes.map(localize).join(' ')}</p>
      </div>
    </Panel>
  );
}

function ServerRow({
  row,
  causeLeft,
}: {
  readonly row: RoleChart['rows'][number];
  readonly causeLeft: number | null;
}) {
  const localize = useLocalize();
  const { member, name, version, starts } = row.server;
  const title = member === null ? escapeControls(name) : localize(messages.server({ member }));
  const details = [
    ...(member === null ? [] : [escapeControls(name)]),
    ...(version === null ? [] : [version]),
    ...(starts.length === 0 ? [] : [localize(messages.starts({ count: starts.length }))]),
  ].join(' · ');
  return (
    <>
      <div className="min-w-0 *:truncate" title={`${title} · ${details}`}>
        <p className="font-medium">{title}</p>
        <p className="text-2xs text-ink-3">{details}</p>
      </div>
      <div className="relative h-10">
        <ol aria-label={title} className="absolute inset-x-0 inset-y-2 bg-hatched">
          {row.periods.map((period) => {
            const text = localize(roleText(period));
            const description = `${text} · ${localize(periodText(period.from, period.to))}`;
            return (
              <li
                key={`${period.from} ${period.role} ${period.epoch}`}
                title={description}
                style={{ left: `${period.left}%`, width: `${period.width}%` }}
                className={classNames(
                  '@container absolute inset-y-0 min-w-1 border-r border-surface text-center text-xs leading-6 whitespace-nowrap',
                  roleClasses[period.role],
                )}
              >
                <span className="sr-only">{description}</span>
                <span
                  aria-hidden
                  className={period.epoch === null ? 'hidden @[5rem]:inline' : 'hidden @[8.5rem]:inline'}
                >
                  {text}
                </span>
                <span aria-hidden className="hidden @[2rem]:@max-[8.5rem]:inline">
                  {period.epoch}
                </span>
              </li>
            );
          })}
        </ol>
        {row.starts.map(({ at, left }) => (
          <span
            key={at}
            title={`${localize(messages.started)} · ${loggedTime(at)}`}
            style={{ left: `${left}%` }}
            className={classNames('absolute top-1 bottom-2 w-1', startClass)}
          />
        ))}
        {causeLeft !== null && (
          <span style={{ left: `${causeLeft}%` }} className={classNames('absolute inset-y-0', causeClass)} />
        )}
      </div>
    </>
  );
}

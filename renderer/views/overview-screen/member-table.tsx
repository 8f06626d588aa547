/** Fills the server table from each member's latest status report. */
import { Ellipsis } from 'lucide-react';
import type { EngineName } from '#api/engine/engines.ts';
import { reportedValue } from '#api/engine/reported-values.ts';
import { unreportedFields } from '#api/engine/unreported-fields.ts';
import type { MemberReport, MemberView } from '#api/ensemble/ensemble.ts';
import { memberLag } from '#api/ensemble/lag.ts';
import { hexId } from '#base/ids.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectEnsemble, selectIsLive, selectNow, selectRoute } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { useIsReplay } from '../shared/context/replay-context.tsx';
import { LagFigure } from '../shared/member-display/lag-figure.tsx';
import { conditionOf, isCurrent, livenessReferenceTime } from '../shared/member-display/member-state.ts';
import { type ServerRow, ServerTable } from '../shared/member-display/server-table.tsx';
import { useAge } from '../shared/text/use-age.ts';
import { MemberMenu } from './member-menu.tsx';
import { ProcessTag, RoleTag, StatusTags } from './member-tags.tsx';
import { StartButton } from './start-button.tsx';

export function MemberTable() {
  const ensemble = useSelect(selectEnsemble);
  const t = useTranslate();
  const ageOf = useAge();
  const nowMs = useSelect(selectNow);
  const live = useSelect(selectIsLive);
  const route = useSelect(selectRoute);
  const isPast = useIsReplay();
  const isDrill = useSelect(({ run }) => run.facts?.purpose === 'drill');
  if (ensemble === null) return null;
  const { engine, members } = ensemble;
  const rows = members.map((member): ServerRow => {
    const { id, report, reportedAtMs } = member;
    const condition = conditionOf(member, live ? livenessReferenceTime(ensemble, nowMs) : null);
    const isStale = !live || !isCurrent(condition) || report === null;
    const figures = figuresOf(engine, member);
    const { term, zxid, connections, latency } = figures;
    return {
      id,
      address: `:${member.clientPort}`,
      state: (
        <>
          {isCurrent(condition) ? (
            <RoleTag member={member} />
          ) : (
            <ProcessTag member={member} condition={condition} />
          )}
          <StatusTags member={member} />
          {'pid' in member.process && (
            <span className="font-mono text-xs text-ink-3 @max-5xl:hidden">pid {member.process.pid}</span>
          )}
          {isStale && reportedAtMs !== null && (
            <span title={t('table.reportHelp')} className="text-xs font-medium text-warn">
              {ageOf(reportedAtMs)}
            </span>
          )}
          {/* Otherwise the diagram has this button. */}
          {ensemble.unassisted && <StartButton member={member} className="max-h-6" />}
        </>
      ),
      figures: {
        // The Metrics screen has the other figures.
        ...(isDrill ? { term, zxid, connections, latency } : figures),
        lag: <LagFigure lag={memberLag(id, ensemble)} />,
      },
      isStale,
      isSelected: route.screen === 'overview' && route.member === id,
      actions: !isPast && <Actions member={member} />,
    };
  });
  return <ServerTable rows={rows} />;
}

function Actions({ member }: { readonly member: MemberView }) {
  const t = useTranslate();
  return (
    <MemberMenu
      member={member}
      trigger={
        <button
          type="button"
          aria-label={t('table.actionsOf', { member: member.id })}
          className="ml-auto flex size-6 items-center justify-center rounded-md text-ink-2 hover:bg-sunken hover:text-ink"
        >
          <Ellipsis size="1rem" aria-hidden />
        </button>
      }
    />
  );
}

/** Only the term remains after a process has exited: its last reported zxid may be older than its log. */
function figuresOf(engine: EngineName, { report, process }: MemberView): ServerRow['figures'] {
  const last = <Field extends keyof MemberReport>(field: Field) =>
    report && reportedValue(engine, report, field);
  const gauge: typeof last = (field) => ('pid' in process ? last(field) : null);
  const zxid = gauge('zxid');
  return {
    term: last('term'),
    zxid: zxid && hexId(zxid),
    connections: gauge('connections'),
    requests: gauge('requestsPerSecond'),
    latency: gauge('latencyMs')?.average,
    outstanding: gauge('unanswered'),
    fsync: gauge(unreportedFields(engine).has('fsyncP99Ms') ? 'fsyncTypicalMs' : 'fsyncP99Ms'),
    znodes: gauge('znodes'),
    watches: gauge('watches'),
    uptime: gauge('uptimeMs'),
  };
}

/** Preview of a forced recovery: the entries that are kept, treated as committed, or lost. */

import type { LogEntryView } from '#api/history/log.ts';
import type { RecoveryPlan, RecoveryScan } from '#api/recovery/recovery.ts';
import { escapeControls } from '#base/command-text.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { routeHash } from '#renderer/store/route.ts';
import { FactList } from '#renderer/ui/fact-list.tsx';
import { ScrollRegion } from '#renderer/ui/scroll-region.tsx';
import { operationLabels } from '../logs-screen/raft-log/operation-labels.ts';
import { LostWritesList } from '../shared/lost-writes/lost-writes-list.tsx';
import { useFormats } from '../shared/text/use-formats.ts';

export function PlanFacts(props: { readonly plan: RecoveryPlan; readonly scan: RecoveryScan }) {
  const t = useTranslate();
  const { count } = useFormats();
  const { plan, scan } = props;
  const { kept, committed, lost, lostWrites } = plan;
  const isListComplete = lostWrites?.doubt === null;
  const facts = [
    {
      name: t('recovery.plan.kept'),
      value: t('recovery.plan.keptUpTo', { index: count(kept.last.index), term: kept.last.term }),
    },
    {
      name: t('recovery.plan.knownCommitted'),
      value:
        kept.committedAtLeast === 0
          ? t('recovery.plan.notKnown')
          : t('recovery.plan.upTo', { index: count(kept.committedAtLeast) }),
    },
    { name: t('recovery.plan.removed'), value: plan.givenUp.join(', ') || t('common.none') },
  ];
  return (
    <div className="flex flex-col gap-3">
      {lostWrites !== undefined && <LostWritesList loss={lostWrites} />}
      {plan.lostAtLeast > 0 && !isListComplete && (
        <p>
          <strong className="font-medium text-bad">
            {t('recovery.plan.lostAtLeast', { count: plan.lostAtLeast })}
          </strong>{' '}
          {t('recovery.plan.lostAtLeastWhy')}
        </p>
      )}
      <FactList facts={facts} />
      <PlanWarnings plan={plan} scan={scan} />
      {committed !== null && (
        <Entries
          title={t('recovery.plan.committed', { from: count(committed.from), to: count(committed.to) })}
          why={t('recovery.plan.committedWhy')}
          entries={committed.entries}
          total={committed.to - committed.from + 1}
          member={plan.survivor}
        />
      )}
      {lost.map((range) => (
        <Entries
          key={range.holder}
          title={t('recovery.plan.lost', {
            holder: range.holder.replace(/^member /, ''),
            from: count(range.from),
            to: count(range.to),
          })}
          why={t('recovery.plan.lostWhy')}
          entries={range.entries}
          total={range.to - range.from + 1}
          member={null}
        />
      ))}
    </div>
  );
}

function PlanWarnings({ plan, scan }: { readonly plan: RecoveryPlan; readonly scan: RecoveryScan }) {
  const t = useTranslate();
  const directory = scan.members.find(({ member }) => member === plan.survivor)?.directory;
  const survivor = directory?.kind === 'readable' ? directory : null;
  const warnings = [
    ...(survivor !== null && survivor.votingBound !== null ? [t('recovery.plan.incomplete')] : []),
    ...(survivor !== null && survivor.fenced !== null ? [t('recovery.plan.fenced')] : []),
    ...plan.contradictions.map(({ members, index }) =>
      t('recovery.plan.contradiction', { members: members.join(', '), index }),
    ),
  ];
  if (warnings.length === 0) return null;
  return (
    <ul className="flex list-disc flex-col gap-1 pl-4 text-warn">
      {warnings.map((warning) => (
        <li key={warning}>{warning}</li>
      ))}
    </ul>
  );
}

const entriesShown = 200;

function Entries(props: {
  readonly title: string;
  readonly why: string;
  readonly entries: readonly LogEntryView[];
  readonly total: number;
  /** Member whose log the entries link to, or null for no links. */
  readonly member: number | null;
}) {
  const t = useTranslate();
  const { clock, count } = useFormats();
  const more = props.total - Math.min(entriesShown, props.entries.length);
  return (
    <section className="rounded-md border border-line">
      <header className="px-2.5 py-1.5">
        <h4 className="font-medium">{props.title}</h4>
        <p className="text-xs text-ink-2">{props.why}</p>
      </header>
      <ScrollRegion label={props.title} className="max-h-48 overflow-y-auto border-t border-line">
        <ul className="text-xs">
          {props.entries
            .slice(-entriesShown)
            .reverse()
            .map((entry) => (
              <li
                key={entry.index}
                className="grid grid-cols-[5rem_7rem_minmax(0,1fr)_auto] items-center gap-2 px-2.5"
              >
                <IndexLink index={entry.index} member={props.member} />
                <span>{t(operationLabels[entry.operation])}</span>
                <span className="truncate font-mono">{escapeControls(entry.path ?? '')}</span>
                <span className="text-ink-3">{entry.timeMs === null ? '' : clock(entry.timeMs)}</span>
              </li>
            ))}
        </ul>
        {more > 0 && (
          <p className="px-2.5 py-1 text-ink-3">{t('recovery.plan.more', { count: count(more) })}</p>
        )}
      </ScrollRegion>
    </section>
  );
}

function IndexLink({ index, member }: { readonly index: number; readonly member: number | null }) {
  const { count } = useFormats();
  if (member === null) return <span className="font-mono leading-6">{count(index)}</span>;
  return (
    <a
      href={routeHash({ screen: 'log', index, member })}
      className="inline-flex h-6 items-center font-mono underline underline-offset-2"
    >
      {count(index)}
    </a>
  );
}

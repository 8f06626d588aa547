/** The ends of the members' logs as strips that are coloured by term. A click opens that place in the log. */

import { type CSSProperties, type MouseEvent, useRef } from 'react';
import type { EngineName } from '#api/engine/engines.ts';
import { entriesBetween, reportedValue } from '#api/engine/reported-values.ts';
import type { EnsembleView, MemberView } from '#api/ensemble/ensemble.ts';
import { hasLostLog, type Lag, memberLag } from '#api/ensemble/lag.ts';
import type { IndexRange } from '#api/history/log.ts';
import { countIndexes } from '#api/history/log-ranges.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { routeHash } from '#renderer/store/route.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { useRowHeight } from '#renderer/ui/use-row-height.ts';
import { useSize } from '#renderer/ui/use-size.ts';
import { useTermColour } from '../../logs-screen/raft-log/term-tag.tsx';
import { useFormatIndex } from '../../logs-screen/raft-log/use-log-format.ts';
import { selectFailures } from '../commands/use-failures.ts';
import { useOperations } from '../context/operations-context.tsx';
import { useIsReplay } from '../context/replay-context.tsx';
import { lagWarningThreshold, useLagNote } from '../member-display/lag-figure.tsx';
import { conditionOf, isCurrent } from '../member-display/member-state.ts';
import { TermsTooltip } from '../text/term.tsx';
import { type Column, divergenceOf, runAt, type StripLog, stripColumns } from './strip-layout.ts';

/** In rem. The name and the note of a strip take `margins`. */
const sizes = { cellMin: 1.125, digit: 0.4, gap: 0.125, margins: 12.5 } as const;

const logOf = ({ report }: MemberView): StripLog => ({
  runs: report?.logTerms ?? [],
  commit: report?.commit ?? 0,
});

export function LogStrips({ ensemble }: { readonly ensemble: EnsembleView }) {
  const { engine, leader } = ensemble;
  const members = ensemble.members.map((it) =>
    hasLostLog(it, ensemble.health) ? { ...it, report: null } : it,
  );
  const t = useTranslate();
  const { navigate } = useOperations();
  const frame = useRef<HTMLDivElement>(null);
  const widthRem = useSize(frame).width / useRowHeight(1);
  const isPast = useIsReplay();
  const discarded = useSelect(selectFailures)
    .at(-1)
    ?.account.data.filter(({ kind }) => kind === 'discarded');
  const logs = members.map(logOf);
  const leaderLog = logs[members.findIndex(({ id }) => id === leader)];
  const digits = String(Math.max(0, ...logs.map(({ runs }) => runs.at(-1)?.term ?? 0))).length;
  const cellRem = Math.max(sizes.cellMin, (digits + 0.8) * sizes.digit);
  const columns = stripColumns(
    logs,
    Math.max(6, Math.floor((widthRem - sizes.margins) / (cellRem + sizes.gap))),
  );
  const diverged = logs.map((log) => divergenceOf(log, leaderLog)).find((range) => range !== null);
  function open(event: MouseEvent): void {
    const { index, member } = (event.target as Element).closest<HTMLElement>('[data-index]')?.dataset ?? {};
    if (index === undefined) return;
    event.preventDefault();
    navigate({ screen: 'log', index: Number(index), member: Number(member) });
  }
  return (
    <div
      ref={frame}
      className="mx-3 shrink-0 pb-2 text-2xs"
      style={{ '--cell': `${cellRem}rem` } as CSSProperties}
    >
      {columns.length > 0 && (
        <a
          href={routeHash({ screen: 'log', index: diverged?.from ?? null, member: null })}
          onClick={open}
          className="flex flex-col gap-0.5 rounded-xs"
        >
          <span className="flex items-baseline gap-2">
            <span className="shrink-0 text-xs font-semibold">{t('nav.allLogs')}</span>
            <TermsTooltip label={t('strips.key')}>
              <span className="truncate text-ink-3">{t('strips.key')}</span>
            </TermsTooltip>
          </span>
          {members.map((member) => (
            <Strip
              key={member.id}
              member={member}
              engine={engine}
              columns={columns}
              leaderLog={leaderLog}
              discarded={isPast ? undefined : discarded?.find((change) => change.member === member.id)}
              hasNoData={hasLostLog(member, ensemble.health)}
              lag={memberLag(member.id, ensemble)}
              isLow={members.length > 3}
            />
          ))}
        </a>
      )}
    </div>
  );
}

function Strip(props: {
  readonly member: MemberView;
  readonly engine: EngineName;
  readonly columns: readonly Column[];
  readonly leaderLog: StripLog | undefined;
  /** What the member has discarded in the latest failure. */
  readonly discarded: { readonly count: number; readonly index: number | null } | undefined;
  readonly hasNoData: boolean;
  readonly lag: Lag | null;
  readonly isLow: boolean;
}) {
  const t = useTranslate();
  const formatIndex = useFormatIndex();
  const { member, engine, columns, leaderLog, discarded } = props;
  const log = logOf(member);
  const last = log.runs.at(-1);
  const diverged = divergenceOf(log, leaderLog);
  const isRunning = isCurrent(conditionOf(member, null));
  const behind = useLagNote(props.lag, { isRunning });
  const position = (field: 'last' | 'persisted' | 'commit' | 'applied') =>
    member.report && reportedValue(engine, member.report, field);
  const unstored = entriesBetween(engine, position('persisted'), position('last')) ?? 0;
  const unapplied = entriesBetween(engine, position('applied'), position('commit')) ?? 0;
  const notes = [
    props.hasNoData && { text: t('strips.noData'), color: 'text-bad' },
    last === undefined && { text: t('common.unknown'), color: 'text-ink-3' },
    diverged && { text: t('strips.diverged', { count: countIndexes([diverged]) }), color: 'text-bad' },
    unstored > lagWarningThreshold && { text: t('strips.unstored', { count: unstored }), color: 'text-warn' },
    unapplied > lagWarningThreshold && {
      text: t('strips.unapplied', { count: unapplied }),
      color: 'text-warn',
    },
    behind !== null && { text: behind, color: 'text-warn' },
    discarded && {
      text: t('strips.discarded', { count: discarded.count }),
      color: 'text-warn',
      index: discarded.index,
    },
  ];
  const note = notes.find((candidate) => typeof candidate === 'object' && candidate !== null);
  return (
    <span className={classNames('flex items-stretch leading-none', props.isLow ? 'h-3.5' : 'h-4.5')}>
      <span className="w-16 shrink-0 self-center text-ink-2">{t('common.member', { id: member.id })}</span>
      <span aria-hidden className={classNames('flex', !isRunning && 'opacity-60')}>
        {columns.map((column, at) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: the cells stay in place while the log moves through them.
          <Cell key={at} member={member.id} column={column} log={log} diverged={diverged} />
        ))}
      </span>
      <span className="sr-only">
        {last &&
          t('strips.text', {
            last: formatIndex(last.to),
            term: t('overview.termOf', { term: last.term }),
            commit: formatIndex(log.commit),
          })}
      </span>
      {note && (
        <span
          data-index={('index' in note ? note.index : diverged?.from) ?? last?.to}
          data-member={member.id}
          className={classNames('ml-1.5 self-center font-semibold whitespace-nowrap', note.color)}
        >
          {note.text}
        </span>
      )}
    </span>
  );
}

export function Cell(props: {
  readonly member: number;
  readonly column: Column;
  readonly log: StripLog;
  readonly diverged: IndexRange | null;
}) {
  const t = useTranslate();
  const formatIndex = useFormatIndex();
  const { member, column, log, diverged } = props;
  const { from, to } = column;
  const run = runAt(log, from);
  const colour = useTermColour(run?.term ?? 0);
  const size = 'mr-0.5 flex w-(--cell) items-center justify-center rounded-xs text-[0.625rem] font-semibold';
  if (to < (log.runs[0]?.from ?? 0))
    return (
      <span title={t('strips.earlier')} className={size}>
        <span className="h-0.5 w-full bg-line-strong" />
      </span>
    );
  if (run === undefined) return <span className={size} />;
  const isDiverged = diverged !== null && from >= diverged.from;
  const filled = { background: `linear-gradient(#0004, #0004) ${colour}`, color: 'white' };
  const outlined = { border: `1.5px ${isDiverged ? 'dashed var(--bad)' : `solid ${colour}`}` };
  return (
    <span
      data-index={from}
      data-member={member}
      title={from < to ? `${formatIndex(from)}–${formatIndex(to)}` : formatIndex(from)}
      className={classNames(size, 'hover:outline-2 hover:outline-ink', isDiverged && 'bg-bad-soft text-bad')}
      style={from < to ? undefined : from <= log.commit ? filled : outlined}
    >
      {from < to ? '…' : run.term}
    </span>
  );
}

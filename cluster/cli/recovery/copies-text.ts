/** Formats the comparison of copies of ZooKeeper's data directories, and the plan of their recovery. */

import { withRejection } from '#api/history/entry-state.ts';
import { copiesAnswer } from '#api/outage/copies-answer.ts';
import type {
  ComparedCopy,
  ComparedHistory,
  CopiesComparison,
  CopiesPlan,
  ExportedHistory,
  ListedTransaction,
  MissingTransactions,
  RecoveredDirectory,
  ZxidRange,
} from '#api/outage/data-copies.ts';
import { hexId } from '#base/ids.ts';
import { timestampText } from '#base/timestamp.ts';
import type { HistoryLoss } from '#features/shared/copies/list-losses.ts';
import { countText } from '../shared/count-text.ts';
import { fitTable } from '../shared/table.ts';
import { shown } from '../shared/wording.ts';
import { fitTerminal } from '../shared/wrap.ts';

/** From each end of a list. */
const entriesShown = 5;

const rangeText = ({ from, to }: ZxidRange) => (from === to ? hexId(from) : `${hexId(from)} to ${hexId(to)}`);

export function comparisonText(
  { copies, histories, plan, ownWrites }: CopiesComparison,
  losses: readonly HistoryLoss[] = [],
): string {
  const head = [
    'copy',
    'myid',
    'state',
    'epoch',
    'history',
    'snapshots',
    'logs from',
    'last zxid',
    'last write',
    'lost if used alone',
  ];
  const newest = copies
    .filter(({ isNewest }) => isNewest)
    .map(({ name, state }) => (state === 'damaged' ? `${name} (damaged)` : name));
  const hasRivals = histories.filter(({ isCandidate }) => isCandidate).length > 1;
  return [
    copiesAnswer({ copies, ownWrites }).map(shown).join('\n'),
    unreadText(copies),
    ...losses.map((loss) => lossText(loss, histories.find(({ relation }) => relation === 'main')?.id ?? '')),
    ...(plan === null ? [] : lossSections(plan)),
    fitTable([head, ...copies.map(copyRow)], ['snapshots', 'logs from', 'myid', 'last write']),
    copies.flatMap(damageLines).join('\n'),
    hasRivals
      ? 'No copy is the newest, because the copies have different histories.'
      : newest.length > 0
        ? `Newest${copies.some(({ state }) => state === 'unknown') ? ' of those that were read' : ''}: ${newest.join(', ')}.`
        : '',
    ...histories
      .filter(({ relation }) => hasRivals || relation !== 'main')
      .map((history) => historyText(history, plan === null)),
    ...(plan === null ? [] : planSections(plan, histories)),
  ]
    .filter((section) => section !== '')
    .join('\n\n');
}

function unreadText(copies: readonly ComparedCopy[]): string {
  const names = copies.filter(({ state }) => state === 'unknown').map(({ name }) => name);
  const reasons = new Set(copies.flatMap(({ unread }) => unread.map((reason) => `  ${shown(reason)}`)));
  if (names.length === 0) return '';
  return [`The data of ${names.join(', ')} is unknown, and may include newer transactions:`, ...reasons].join(
    '\n',
  );
}

const lossTexts = [
  ['added', 'created, and would be missing'],
  ['changed', 'changed, and would be reverted'],
  ['deleted', 'deleted, and would return'],
  ['changedInBoth', 'in conflict with the kept history'],
] as const;

function lossText({ history, counts, paths }: HistoryLoss, kept: string): string {
  const lines = lossTexts
    .filter(([kind]) => counts[kind] > 0)
    .flatMap(([kind, text]) => [
      `  ${countText(counts[kind], 'znode')} ${text}:`,
      ...paths[kind].slice(0, entriesShown).map((path) => `    ${path.replaceAll('\n', ' ')}`),
      ...(counts[kind] > entriesShown ? [`    … ${counts[kind] - entriesShown} more`] : []),
    ]);
  return [`Keeping history ${kept} loses these changes of history ${history}:`, ...lines].join('\n');
}

function lossSections({ missing, warningDetails }: CopiesPlan): readonly string[] {
  const warnings = warningDetails.filter(({ kind }) => kind !== 'unreadInput');
  return [...missing.map(missingText), ...warnings.map(({ what }) => `Warning: ${shown(what)}`)];
}

function copyRow(copy: ComparedCopy): readonly string[] {
  const { name, myid, state, currentEpoch, history, snapshots, ranges, lastZxid } = copy;
  return [
    name,
    myid,
    state,
    currentEpoch,
    history,
    snapshots.filter(({ isValid }) => isValid).length,
    ranges[0] && hexId(ranges[0].from),
    lastZxid && hexId(lastZxid),
    timestampText(copy.lastTimeMs),
    state === 'unknown' ? null : countText(copy.lostTransactions, 'transaction'),
  ].map((cell) => String(cell ?? '-'));
}

function damageLines({ name, damage, gaps }: ComparedCopy): readonly string[] {
  return [
    ...damage.map(({ file, offset, zxid, what }) => {
      const place = offset === null || zxid === null ? '' : ` at byte ${offset}, near zxid ${hexId(zxid)}`;
      return `  ${name}: ${file}${place}: ${shown(what)}`;
    }),
    ...gaps.map((gap) => `  ${name}: lacks ${rangeText(gap)}`),
  ];
}

function historyText(history: ComparedHistory, isUndecided: boolean): string {
  const { id, copies, commonZxid, transactions, writes, why, entries, isCandidate } = history;
  const start = commonZxid === '0' ? 'from the start' : `after ${hexId(commonZxid)}`;
  return [
    `History ${id} (${copies.join(', ')}) has ${countText(transactions, 'transaction')} of its own ${start}, including ${countText(writes, 'write')}.`,
    ...(shown(why) === '' ? [] : [`  ${shown(why)}`]),
    ...(isUndecided || !isCandidate ? entryLines(entries, transactions) : []),
  ].join('\n');
}

export function entryLines(entries: readonly ListedTransaction[], total: number): readonly string[] {
  const lines = entries.map(({ zxid, timeMs, operation, path, error }) =>
    `    ${hexId(zxid)}  ${timestampText(timeMs)}  ${withRejection(operation, error)} ${path?.replaceAll('\n', ' ') ?? ''}`.trimEnd(),
  );
  if (lines.length <= 2 * entriesShown + 1) return lines;
  const more = Math.max(total, lines.length) - 2 * entriesShown;
  return [...lines.slice(0, entriesShown), `    … ${more} more`, ...lines.slice(-entriesShown)];
}

const digestTexts = {
  matches: "matches the leader's",
  differs: "differs from the leader's",
  absent: 'none in these files; ZooKeeper logs one since 3.6',
} as const;

function planSections(plan: CopiesPlan, histories: readonly ComparedHistory[]): readonly string[] {
  const leftOut = histories
    .filter(({ relation, writes }) => relation === 'uncommitted' && writes > 0)
    .map(
      ({ id, writes }) =>
        `The result leaves out ${countText(writes, 'write')} of history ${id}. To keep that history instead, add \`--survivor ${id}\`.`,
    );
  const { snapshot, sources } = plan;
  const replayed = sources.map(
    ({ copy, transactions }) => `${countText(transactions, 'transaction')} from ${copy}`,
  );
  return [
    [
      `Result: ${countText(plan.znodes, 'znode')} as of zxid ${hexId(plan.zxid)}, in the new epoch ${plan.epoch}.`,
      `  snapshot  ${snapshot === null ? 'none' : `${snapshot.file} from ${snapshot.copy}`}`,
      `  logs      ${replayed.join(', ') || 'none'}`,
      `  digest    ${digestTexts[plan.digest]}`,
    ].join('\n'),
    plan.notes.map((note) => `* ${shown(note)}`).join('\n'),
    ...leftOut,
    plan.isComplete && leftOut.length === 0 ? 'No transaction known from the input is missing.' : '',
  ];
}

function missingText(missing: MissingTransactions): string {
  const { count, fromMs, toMs, what, entries, reason } = missing;
  const times = [fromMs && `from ${timestampText(fromMs)}`, toMs && `until ${timestampText(toMs)}`]
    .filter(Boolean)
    .join(' ');
  const isUnverified = entries.length > 0 && (reason === 'unreadable' || reason === 'incomplete');
  return [
    `Missing: ${[countText(count, 'transaction'), rangeText(missing), fromMs === toMs ? '' : times].filter(Boolean).join(', ')}.`,
    `  ${shown(what)}${isUnverified ? ' The damaged bytes suggest:' : ''}`,
    ...entryLines(entries, count),
  ].join('\n');
}

export function exportedText({ history, file, znodes, conflicts, counts }: ExportedHistory): string {
  return `Exported ${countText(znodes, 'znode')} and ${countText(counts.deleted, 'deletion')} of history ${history} to ${file}. An import would overwrite ${conflicts} in the result.`;
}

export function stepsText({ folder, steps }: RecoveredDirectory): string {
  return [
    `Wrote ${folder} and read it back. To install it:`,
    ...steps.flatMap(({ text, command }, index) => [
      fitTerminal(`  ${index + 1}. ${shown(text)}`, process.stdout),
      ...(command?.split('\n') ?? []).map((line) => `       ${line}`),
    ]),
  ].join('\n');
}

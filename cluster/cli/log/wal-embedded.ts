/** `wal inspect|verify|export` for the data directories of embedded members. */

import type { EngineTerms } from '#api/engine/engine-terms.ts';
import { logIndex, nextIndex, zxidOf } from '#base/ids.ts';
import type { Result } from '#base/result.ts';
import { toLogEntryView } from '#engine/replica/log-reader.ts';
import { createDisk } from '#engine/runtime/disk.ts';
import type { WalError } from '#engine/wal/error.ts';
import { type Inspection, inspectWal } from '#engine/wal/offline/inspect.ts';
import { termStarts } from '#engine/wal/offline/term-starts.ts';
import { type Verification, verifyWal } from '#engine/wal/offline/verify.ts';
import { summarizeDirectory } from '#features/practice/recovery/worker/directory-content.ts';
import { replayResults } from '#features/shared/tree-files/worker/replay-results.ts';
import {
  type CliFailure,
  exitCodes,
  failureLines,
  formatOf,
  printError,
  printLine,
  printResult,
  reportFailure,
} from '../shared/outcome.ts';
import { table } from '../shared/table.ts';
import { cliMessage, shown } from '../shared/wording.ts';
import { type ExportOptions, type Target, title, type WalCommands, type WalOptions } from './wal-targets.ts';

const batchSize = 1_000;

export const embeddedWal: WalCommands = { inspect, verify, export: exportEntries };

function inspect(targets: readonly Target[], options: WalOptions, terms: EngineTerms): void {
  const results = targets.map((target) => ({ target, inspected: inspectWal(createDisk(target.folder)) }));
  printResult(formatOf(options), {
    human: results
      .map(({ target, inspected }) => inspectText(target, inspected, terms).join('\n'))
      .join('\n\n'),
    json: {
      directories: results.map(({ target, inspected }) => ({
        ...target,
        ...(inspected.ok ? { holds: summarizeDirectory(inspected.value) } : { error: inspected.error }),
      })),
    },
  });
  if (results.some(({ inspected }) => !inspected.ok)) process.exitCode = exitCodes.refused;
}

function inspectText(
  target: Target,
  inspected: Result<Inspection, WalError>,
  terms: EngineTerms,
): readonly string[] {
  if (!inspected.ok) return [title(target), ...failureLines(inspected.error).map((line) => `  ${line}`)];
  const { identity, base, last, lives, membership, snapshots, fenced, votingBound, findings } =
    inspected.value;
  const { term, votedFor } = summarizeDirectory(inspected.value);
  const ids = (members: (typeof membership.membership)['voters']) =>
    members.map(({ id }) => id).join(',') || 'none';
  const { voters, outgoing, learners, removed } = membership.membership;
  const voterIds = outgoing.length > 0 ? `${ids(voters)} (from ${ids(outgoing)})` : ids(voters);
  const cluster = identity.cluster.toString(16);
  const incarnation = identity.incarnation.toString(16);
  const rows = [
    [
      '  identity',
      `member ${identity.member} of cluster ${cluster}, incarnation ${incarnation}, started ${lives} times`,
    ],
    [`  ${terms.term}`, `${term}, ${terms.votedFor} ${votedFor ?? 'none'}`],
    [
      '  log',
      last.index === base.index
        ? `no entries after ${base.index}`
        : `entries ${base.index + 1} to ${last.index}, last ${terms.term} ${last.term}`,
    ],
    [
      '  members',
      `voters ${voterIds}, learners ${ids(learners)}, removed ${removed.length}; since entry ${membership.index}`,
    ],
    ...snapshots
      .list()
      .map(({ index, term: snapshotTerm, sizeBytes, digest }) => [
        '  snapshot',
        `entry ${index} of ${terms.term} ${snapshotTerm}, ${sizeBytes} bytes, digest ${digest}`,
      ]),
    ...(votingBound === null
      ? []
      : [['  repairing', 'voting is restricted until lost entries are recovered from peers']]),
    ...(fenced === null ? [] : [['  fenced', fenced]]),
    ...findings.map(({ file, offset, what, cure }) => [
      '  damage',
      `${shown(what)} (${fileLocation(file, offset)}); ${outcomes[cure]}`,
    ]),
  ];
  return [title(target), table(rows)];
}

function verify(targets: readonly Target[], options: WalOptions): void {
  const results = targets.map((target) => ({ target, verified: verifyWal(createDisk(target.folder)) }));
  printResult(formatOf(options), {
    human: results.map(({ target, verified }) => verifyText(target, verified).join('\n')).join('\n\n'),
    json: { directories: results.map(({ target, verified }) => ({ ...target, ...verified })) },
  });
  if (results.some(({ verified }) => !verified.isWhole)) process.exitCode = exitCodes.refused;
}

const outcomes: Readonly<Record<Verification['findings'][number]['outcome'], string>> = {
  secondCopy: 'will be repaired from the second copy at the next start',
  olderSnapshot: 'an older snapshot and the log will be used instead',
  snapshotCovers: 'covered by a snapshot, so no data is lost',
  peers: 'will be recovered from peers; until then this member cannot start an election',
  refuse: 'the member will not start',
  none: 'no data is lost',
};

function verifyText(target: Target, { isWhole, findings, refusal }: Verification): readonly string[] {
  return [
    `${title(target)}: ${isWhole ? 'intact' : 'damaged'}`,
    ...findings.map(
      ({ file, offset, what, outcome }) =>
        `  ${fileLocation(file, offset)}: ${shown(what)}; ${outcomes[outcome]}`,
    ),
    ...(refusal === null ? [] : failureLines(refusal).slice(1)),
  ];
}

function exportEntries(target: Target, options: ExportOptions): void {
  const inspected = inspectWal(createDisk(target.folder));
  if (!inspected.ok) {
    reportFailure(failureOf(inspected.error), formatOf(options));
    return;
  }
  const entries = entriesOf(inspected.value, options);
  if (options.json === true) printResult('json', { human: '', json: { ...target, entries: [...entries] } });
  else for (const entry of entries) printLine(JSON.stringify(entry));
}

function* entriesOf(inspection: Inspection, { from, count }: ExportOptions): Generator<unknown> {
  const starts = termStarts(inspection);
  const results = replayResults(inspection);
  if (!results.ok) printError(`The results of the entries are unknown: ${shown(results.error)}`);
  let next = logIndex(Math.max(from, inspection.base.index + 1));
  const end = count === undefined ? inspection.last.index : Math.min(inspection.last.index, next + count - 1);
  while (next <= end) {
    const slice = inspection.entries(next, Math.min(batchSize, end - next + 1));
    if (slice.length === 0) return;
    for (const entry of slice) {
      const start = starts.get(entry.term);
      const zxid = start === undefined ? null : String(zxidOf(entry.term, entry.index - start));
      yield {
        ...toLogEntryView(entry, zxid, Number.POSITIVE_INFINITY),
        result: results.ok ? results.value.get(entry.index, inspection.last.index) : null,
        payload: Buffer.from(entry.payload).toString('base64'),
      };
      next = nextIndex(entry.index);
    }
  }
}

function fileLocation(file: string, offset: number | null): string {
  return offset === null ? file : `${file} at byte ${offset}`;
}

function failureOf({ code, what, meaning, todo, file, offset }: WalError): CliFailure {
  return {
    exit: exitCodes.refused,
    code,
    what: cliMessage`${what} (${fileLocation(file, offset)}).`,
    meaning,
    todo,
    facts: { file, offset },
  };
}

/** `wal inspect|verify|export`: read-only access to data directories. */

import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Command } from 'commander';
import { logIndex, nextIndex, zxidOf } from '../base/ids.ts';
import { fail, ok, type Result } from '../base/result.ts';
import { createDisk } from '../node/disk.ts';
import { summarizeDirectory } from '../ops/recovery/worker/directory-content.ts';
import { toLogEntryView } from '../replica/log-reader.ts';
import { memberFolders } from '../supervisor/data-folder.ts';
import { unknownMember } from '../supervisor/failures.ts';
import type { WalError } from '../wal/error.ts';
import { type Inspection, inspectWal } from '../wal/offline/inspect.ts';
import { termStarts } from '../wal/offline/term-starts.ts';
import { type Verification, verifyWal } from '../wal/offline/verify.ts';
import { parseMember } from './members.ts';
import { type FolderOptions, readOffline, withFolderOptions } from './offline-folder.ts';
import { parsePositiveInteger } from './option-values.ts';
import {
  type CliFailure,
  exitCodes,
  failureLines,
  formatOf,
  printLine,
  printResult,
  reportFailure,
  usageFailure,
} from './outcome.ts';
import { table } from './table.ts';

interface WalOptions extends FolderOptions {
  readonly dir?: string;
}

interface ExportOptions extends WalOptions {
  readonly from: number;
  readonly count?: number;
}

interface Target {
  readonly member: number | null;
  readonly folder: string;
  /** The instance is running, so a write in progress may look like a torn record. */
  readonly live: boolean;
}

const batchSize = 1_000;

export function addWalCommands(program: Command): void {
  const wal = program.command('wal').description('inspect data directories (read-only)');
  walCommand(wal, 'inspect')
    .description('show the log, snapshots, term, membership and any corruption')
    .argument('[member]', 'member id (default: all members)', parseMember)
    .addHelpText('after', '\nExample:\n  $ muster wal inspect 2')
    .action((member: number | undefined, options: WalOptions) => inspect(member ?? null, options));
  walCommand(wal, 'verify')
    .description('verify all files and report what the next start will do')
    .argument('[member]', 'member id (default: all members)', parseMember)
    .addHelpText('after', '\nExit code 1 if a file is damaged.\n\nExample:\n  $ muster wal verify')
    .action((member: number | undefined, options: WalOptions) => verify(member ?? null, options));
  walCommand(wal, 'export')
    .description('print decoded log entries as JSON lines')
    .argument('[member]', 'member id', parseMember)
    .option('--from <index>', 'first index', parsePositiveInteger, 1)
    .option('--count <count>', 'number of entries (default: all)', parsePositiveInteger)
    .addHelpText('after', '\nExample:\n  $ muster wal export 2 --from 100 --count 10')
    .action((member: number | undefined, options: ExportOptions) => exportEntries(member ?? null, options));
}

function walCommand(parent: Command, name: string): Command {
  return withFolderOptions(parent.command(name)).option(
    '--dir <folder>',
    'read the data directory at this path',
  );
}

function inspect(member: number | null, options: WalOptions): void {
  withTargets(member, options, (targets) => {
    const results = targets.map((target) => ({ target, inspected: inspectWal(createDisk(target.folder)) }));
    printResult(formatOf(options), {
      human: results.map(({ target, inspected }) => inspectText(target, inspected).join('\n')).join('\n\n'),
      json: {
        directories: results.map(({ target, inspected }) => ({
          ...target,
          ...(inspected.ok ? { holds: summarizeDirectory(inspected.value) } : { error: inspected.error }),
        })),
      },
    });
    if (results.some(({ inspected }) => !inspected.ok)) process.exitCode = exitCodes.refused;
  });
}

function inspectText(target: Target, inspected: Result<Inspection, WalError>): readonly string[] {
  if (!inspected.ok) return [title(target), ...failureLines(inspected.error).map((line) => `  ${line}`)];
  const { identity, base, last, lives, membership, snapshots, fenced, votingBound, findings } =
    inspected.value;
  const { term, votedFor } = summarizeDirectory(inspected.value);
  const ids = (members: (typeof membership.membership)['voters']) =>
    members.map(({ id }) => id).join(',') || 'none';
  const { voters, outgoing, learners, removed } = membership.membership;
  const rows = [
    [
      '  identity',
      `member ${identity.member} of cluster ${identity.cluster.toString(16)}, incarnation ${identity.incarnation.toString(16)}, started ${lives} times`,
    ],
    ['  term', `${term}, voted for ${votedFor ?? 'none'}`],
    [
      '  log',
      last.index === base.index
        ? `no entries after ${base.index}`
        : `entries ${base.index + 1} to ${last.index}, last term ${last.term}`,
    ],
    [
      '  members',
      `voters ${ids(voters)}${outgoing.length > 0 ? ` (from ${ids(outgoing)})` : ''}, learners ${ids(learners)}, removed ${removed.length}; since entry ${membership.index}`,
    ],
    ...snapshots
      .list()
      .map(({ index, term: snapshotTerm, sizeBytes, digest }) => [
        '  snapshot',
        `entry ${index} of term ${snapshotTerm}, ${sizeBytes} bytes, digest ${digest}`,
      ]),
    ...(votingBound === null
      ? []
      : [['  repairing', 'voting is restricted until lost entries are recovered from peers']]),
    ...(fenced === null ? [] : [['  fenced', fenced]]),
    ...findings.map(({ file, offset, what, cure }) => [
      '  damage',
      `${what} (${fileLocation(file, offset)}); repair: ${cure}`,
    ]),
  ];
  return [title(target), table(rows)];
}

function verify(member: number | null, options: WalOptions): void {
  withTargets(member, options, (targets) => {
    const results = targets.map((target) => ({ target, verified: verifyWal(createDisk(target.folder)) }));
    printResult(formatOf(options), {
      human: results.map(({ target, verified }) => verifyText(target, verified).join('\n')).join('\n\n'),
      json: { directories: results.map(({ target, verified }) => ({ ...target, ...verified })) },
    });
    if (results.some(({ verified }) => !verified.isWhole)) process.exitCode = exitCodes.refused;
  });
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
      ({ file, offset, what, outcome }) => `  ${fileLocation(file, offset)}: ${what}; ${outcomes[outcome]}`,
    ),
    ...(refusal === null ? [] : failureLines(refusal).slice(1)),
  ];
}

function exportEntries(member: number | null, options: ExportOptions): void {
  withTargets(member, options, (targets) => {
    const [target] = targets;
    if (target === undefined || targets.length > 1) {
      reportFailure(memberRequired, formatOf(options));
      return;
    }
    const inspected = inspectWal(createDisk(target.folder));
    if (!inspected.ok) {
      reportFailure(failureOf(inspected.error), formatOf(options));
      return;
    }
    const entries = entriesOf(inspected.value, options);
    if (options.json === true) printResult('json', { human: '', json: { ...target, entries: [...entries] } });
    else for (const entry of entries) printLine(JSON.stringify(entry));
  });
}

function* entriesOf(inspection: Inspection, { from, count }: ExportOptions): Generator<unknown> {
  const starts = termStarts(inspection);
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
        payload: Buffer.from(entry.payload).toString('base64'),
      };
      next = nextIndex(entry.index);
    }
  }
}

/** Runs `action` on the selected data directories. */
function withTargets(
  member: number | null,
  options: WalOptions,
  action: (targets: readonly Target[]) => void,
): void {
  const folder = options.dir === undefined ? readOffline(options) : null;
  if (folder?.ok === false) {
    reportFailure(folder.error, formatOf(options));
    return;
  }
  try {
    const targets = options.dir === undefined ? targetsIn(member, folder) : directory(options.dir, member);
    if (targets.ok) action(targets.value);
    else reportFailure(targets.error, formatOf(options));
  } finally {
    folder?.value.release();
  }
}

function targetsIn(
  member: number | null,
  folder: Extract<ReturnType<typeof readOffline>, { ok: true }> | null,
): Result<readonly Target[], CliFailure> {
  if (folder === null) return ok([]);
  const { path, record, live } = folder.value;
  const selected = record.members.filter(({ id }) => member === null || id === member);
  if (selected.length === 0) return fail({ exit: exitCodes.refused, ...unknownMember(member ?? 0) });
  return ok(selected.map(({ id }) => ({ member: id, folder: memberFolders(path, id).data, live })));
}

function directory(dir: string, member: number | null): Result<readonly Target[], CliFailure> {
  const folder = resolve(dir);
  if (existsSync(folder)) return ok([{ member, folder, live: false }]);
  return fail({
    exit: exitCodes.refused,
    code: 'noDirectory',
    what: `${folder} does not exist.`,
    meaning: '',
    todo: 'Specify a data directory, such as FOLDER/members/1/data.',
    facts: { folder },
  });
}

function title({ member, folder, live }: Target): string {
  const label = member === null ? folder : `member ${member}, ${folder}`;
  return live ? `${label} (instance running; the log tail may be incomplete)` : label;
}

function fileLocation(file: string, offset: number | null): string {
  return offset === null ? file : `${file} at byte ${offset}`;
}

function failureOf({ code, what, meaning, todo, file, offset }: WalError): CliFailure {
  return {
    exit: exitCodes.refused,
    code,
    what: `${what} (${fileLocation(file, offset)}).`,
    meaning,
    todo,
    facts: { file, offset },
  };
}

const memberRequired = usageFailure(
  "Only one member's log can be exported at a time.",
  'Specify a member: `muster wal export 1`.',
);

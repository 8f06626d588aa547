/** Formats the scan of Apache ZooKeeper data directories. */

import type { RecoveryScan, ScannedDirectory, ServerDirectory } from '#api/recovery/recovery.ts';
import { hexId } from '#base/ids.ts';
import { sizeText } from '#base/size-text.ts';
import { countText } from './count-text.ts';
import { fitTable, table } from './table.ts';
import { shown } from './wording.ts';

export function serverScanText({ members }: RecoveryScan, advice: string | null): string {
  const rows = members.map(({ member, directory, runs }) => [
    String(member),
    `${conditionOf(directory)}${runs ? ', running' : ''}`,
    ...(directory.kind === 'server' ? serverCells(directory) : []),
  ]);
  const head = [
    'member',
    'directory',
    'myid',
    'currentEpoch',
    'acceptedEpoch',
    'last zxid',
    'znodes',
    'digest',
  ];
  const problems = members.flatMap(({ member, directory }) =>
    [...problemLines(directory), ...(conditionOf(directory) === 'intact' ? [] : startLines(directory))].map(
      (line) => `  member ${member}: ${line}`,
    ),
  );
  return [
    'Data directories:',
    fitTable([head, ...rows], ['digest', 'znodes']),
    ...(problems.length === 0 ? [] : [problems.join('\n')]),
    ...(advice === null ? [] : [advice]),
  ].join('\n\n');
}

export function conditionOf(directory: ScannedDirectory): string {
  if (directory.kind !== 'server') return directory.kind;
  const { damage, isOutdated } = directory;
  if (damage.length === 0) return isOutdated === true ? 'outdated' : 'intact';
  return damage.every(({ isConfiguration }) => isConfiguration) ? 'misconfigured' : 'damaged';
}

function serverCells({ myid, currentEpoch, acceptedEpoch, lastZxid, state }: ServerDirectory): string[] {
  const zxid = lastZxid === null ? null : hexId(lastZxid);
  return [myid, currentEpoch, acceptedEpoch, zxid, state?.znodes, state?.digest].map((cell) =>
    String(cell ?? '-'),
  );
}

export function problemLines(directory: ScannedDirectory): readonly string[] {
  if (directory.kind === 'unreadable')
    return [`${shown(directory.error.what)}. ${shown(directory.error.todo)}`];
  if (directory.kind !== 'server') return [];
  return [
    ...directory.damage.map(
      ({ file, offset, what }) => `${file}${offset === null ? '' : ` at byte ${offset}`}: ${shown(what)}`,
    ),
    ...(directory.warnings ?? []).map((warning) => `Warning: ${shown(warning)}.`),
  ];
}

/** What the server's next start will do. */
export function startLines(directory: ScannedDirectory): readonly string[] {
  if (directory.kind !== 'server' || directory.start === undefined) return [];
  const { refusedBy, zxid, isConsistent, oversized } = directory.start;
  if (refusedBy === 'all') return ['ZooKeeper will not start.'];
  const result = `start at zxid ${hexId(zxid)}${oversized ? ` only with a jute.maxbuffer of at least ${oversized.bytes}` : ''}${isConsistent ? '' : ', but the tree may lack writes or hold old values'}.`;
  const subjects = {
    none: 'ZooKeeper will',
    'since3.5': 'An upgrade needs `snapshot.trust.empty=true`. Release 3.4 will',
    'before3.9.3':
      'Releases before 3.9.3, including 3.8, will not start. Later ones delete the empty log and',
    'since3.9.4': 'Releases from 3.9.4 will not start. Earlier ones, including 3.8, will',
    'except3.9.3': 'No release except 3.9.3 will start. That one will',
  };
  return [`${subjects[refusedBy]} ${result}`];
}

export function fileTable(directory: ServerDirectory): string {
  const [myid, current, accepted, lastZxid, znodes, digest] = serverCells(directory);
  return table([
    ['  myid', myid ?? ''],
    ['  epoch', `current ${current}, accepted ${accepted}`],
    ['  last zxid', lastZxid ?? ''],
    ['  tree', directory.state === null ? 'cannot be loaded' : `${znodes} znodes, digest ${digest}`],
    ...directory.snapshots.map(({ file, sizeBytes }) => [`  ${file}`, sizeText(sizeBytes)]),
    ...directory.logs.map(({ file, transactions, lastZxid: last, torn }) => [
      `  ${file}`,
      [
        countText(transactions, 'transaction'),
        last === null ? '' : ` up to ${hexId(last)}`,
        torn === null ? '' : `; incomplete final record at byte ${torn}`,
      ].join(''),
    ]),
  ]);
}

/** The zkCli.sh text formats for stats, ACLs and errors. */
import type { ZnodeAcl, ZnodeStat } from '#api/tree/znode.ts';
import type { DisplayText } from '#i18n/message.ts';
import type { Failure } from '#renderer/store/failure.ts';

const hex = (decimal: string) => `0x${BigInt(decimal).toString(16)}`;

export function statLines(stat: ZnodeStat): readonly string[] {
  return [
    `cZxid = ${hex(stat.czxid)}`,
    `ctime = ${javaDate(stat.ctimeMs)}`,
    `mZxid = ${hex(stat.mzxid)}`,
    `mtime = ${javaDate(stat.mtimeMs)}`,
    `pZxid = ${hex(stat.pzxid)}`,
    `cversion = ${stat.cversion}`,
    `dataVersion = ${stat.version}`,
    `aclVersion = ${stat.aversion}`,
    `ephemeralOwner = ${hex(stat.ephemeralOwner)}`,
    `dataLength = ${stat.dataLength}`,
    `numChildren = ${stat.numChildren}`,
  ];
}

/** Matches Java's `Date.toString()`: `Wed Dec 23 00:06:33 UTC 2026`. */
function javaDate(atMs: number): string {
  const parts = new Intl.DateTimeFormat('en-US', {
    weekday: 'short',
    month: 'short',
    day: '2-digit',
    hour: '2-digit',
    minute: '2-digit',
    second: '2-digit',
    hourCycle: 'h23',
    timeZoneName: 'short',
    year: 'numeric',
  }).formatToParts(atMs);
  const field = (type: Intl.DateTimeFormatPartTypes) => parts.find((part) => part.type === type)?.value ?? '';
  const time = `${field('hour')}:${field('minute')}:${field('second')}`;
  return `${field('weekday')} ${field('month')} ${field('day')} ${time} ${field('timeZoneName')} ${field('year')}`;
}

/** Permission letters and bits, in zkCli.sh output order. */
const permissionLetters = [
  ['c', 4],
  ['d', 8],
  ['r', 1],
  ['w', 2],
  ['a', 16],
] as const;

export function aclLines(acl: readonly ZnodeAcl[]): readonly string[] {
  return acl.flatMap(({ scheme, id, permissions }) => [
    `'${scheme},'${id}`,
    `: ${permissionLetters.map(([letter, bit]) => ((permissions & bit) === 0 ? '' : letter)).join('')}`,
  ]);
}

/** Uses the zkCli.sh wording where one exists, otherwise the server message. */
export function failureText({ code, what }: Failure, path: string): DisplayText {
  switch (code) {
    case 'noNode':
      return `Node does not exist: ${path}`;
    case 'nodeExists':
      return `Node already exists: ${path}`;
    case 'notEmpty':
      return `Node not empty: ${path}`;
    case 'badVersion':
      return `version No is not valid : ${path}`;
    case 'noAuth':
      return `Insufficient permission : ${path}`;
    case 'noChildrenForEphemerals':
      return `Ephemerals cannot have children: ${path}`;
    case 'invalidAcl':
      return `Acl is not valid : ${path}`;
    default:
      return what;
  }
}

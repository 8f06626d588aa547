/** The text of `status` and `doctor` for a remote ensemble. */
import type {
  RemoteHealth,
  RemoteServerStatus,
  RemoteStatus,
  ServerMembership,
} from '#api/remote/remote-status.ts';
import { durationText } from '#base/duration-text.ts';
import { fitTable } from '../shared/table.ts';
import { shown } from '../shared/wording.ts';

export const unresponsiveSentence = (unresponsive: number, total: number): string =>
  `Not responding: ${unresponsive} of ${total} voters, quorum unknown.`;

export function remoteHealthSentence({
  level,
  working,
  total,
  tolerance,
  unresponsive,
  dataLoss,
}: RemoteHealth): string {
  if (unresponsive) return unresponsiveSentence(unresponsive, total);
  const count = `${working} of ${total} voters`;
  const margin =
    tolerance === null ? '' : `, can tolerate ${tolerance} ${tolerance === 1 ? 'failure' : 'failures'}`;
  return {
    healthy: `Healthy: ${count} available${margin}.`,
    degraded: `${dataLoss?.isRestore === false ? 'Data went back' : 'Degraded'}: ${count} available${margin}.`,
    unverified: `Health unconfirmed: ${count} confirmed, failure tolerance unknown.`,
    noLeader: `No leader: ${count} running, writes fail until one is elected.`,
    noQuorum: `No quorum: ${count} running, writes fail.`,
    unreachable: 'Unreachable: no server responds.',
    unknown: 'Health unknown: no server reports its state.',
  }[level];
}

export function remoteStatusText(status: RemoteStatus, connect: string): string {
  const { health, findings, session, hasRoot } = status;
  const readOnly = session.kind === 'connected' && session.isReadOnly ? ' (read-only)' : '';
  return [
    remoteHealthSentence(health),
    ...findings.map(({ what }) => `  ${shown(what)}`),
    '',
    serverTable(status),
    '',
    `connect  ${connect}${hasRoot === false ? ' (the chroot does not exist)' : ''}`,
    `session  ${session.kind === 'connected' ? `${session.server}${readOnly}` : 'none'}`,
  ].join('\n');
}

export function serverTable({ servers }: RemoteStatus): string {
  const heading = ['member', 'address', 'state', 'zxid', 'connections', 'outstanding', 'latency'];
  return fitTable(
    [[...heading, 'znodes', 'watches', 'version'], ...servers.map(serverRow)],
    ['watches', 'latency', 'outstanding', 'version', 'connections'],
  );
}

const stateNames = {
  unknown: 'unknown',
  notServing: 'not serving',
  withheld: 'srvr not allowed',
  unreachable: 'unreachable',
} as const;

const membershipNotes: Readonly<Record<ServerMembership, string>> = {
  confirmed: '',
  unconfirmed: ' (unconfirmed)',
  duplicate: ' (duplicate)',
  foreign: ' (separate)',
  nonVoter: ' (no vote)',
  probableLeader: ' (probable leader)',
};

function serverRow({ number, address, state, isObserver, standing }: RemoteServerStatus): readonly string[] {
  const note = standing === undefined ? '' : membershipNotes[standing];
  const server = [String(number), address];
  if (state.kind !== 'answered')
    return [...server, `${stateNames[state.kind]}${isObserver ? ' (observer)' : ''}${note}`];
  const { mode, zxid, connections, outstanding, latencyMs, znodes, more, product, version } = state;
  return [
    ...server,
    mode + note,
    zxid,
    connections,
    outstanding,
    durationText(latencyMs.average),
    znodes,
    more?.watches ?? '-',
    product === 'keeper' ? `Keeper ${version}` : version,
  ].map(shown);
}

/** The server list that one server has, and the hosts that its lines name. */
import { epochOf } from '#api/history/log-ranges.ts';
import { parseServerSetting, type ServerSetting } from '#base/server-setting.ts';
import type { Participant } from './ensemble.ts';
import { normalName } from './owners.ts';
import { dataOf, factOf, hasResponded, statusOf } from './queries.ts';
import { collected, collectedWords, runningList, runningSettings } from './running-state.ts';

export interface ListLine extends ServerSetting {
  readonly text: string;
}
export type ServerList = readonly ListLine[];

/** The list that its next start reads. */
export const linesOf = ({ settings }: Participant): ServerList =>
  [...settings.values()].flatMap(({ server, text }) => (server === null ? [] : [{ ...server, text }]));

export const parseLines = (lines: readonly string[]): ServerList =>
  lines.flatMap((text) => {
    const server = parseServerSetting(text.split('=')[0] ?? '', text.slice(text.indexOf('=') + 1));
    return server === null ? [] : [{ ...server, text }];
  });

const idsIn = (list: ServerList, areObservers: boolean) =>
  list.flatMap(({ id, isObserver }) => (isObserver === areObservers ? id : [])).sort((a, b) => a - b);
export const votersIn = (list: ServerList): readonly number[] => idsIn(list, false);
export const observersIn = (list: ServerList): readonly number[] => idsIn(list, true);
export const rolesIn = (list: ServerList): string =>
  [...votersIn(list), ...observersIn(list).map((id) => `${id} (observer)`)].join(', ');

/** The list of a serving process, which an edit of its files does not change. Null if it is unknown. */
export function processLinesOf(server: Participant): ServerList | null {
  if (!hasResponded(server) || runningList(server) === null) return null;
  const reported = parseLines([...runningSettings(server)].map((setting) => setting.join('=')));
  const isAsInFiles = reported.length === 0 || rolesIn(reported) === rolesIn(linesOf(server));
  return isAsInFiles ? linesOf(server) : reported;
}

/** ZooKeeper names each dynamic file that it writes after the version of the list. It is 0 for any other list. */
export function listVersionOf({ settings }: Participant): number {
  const suffix = /\.dynamic\.([\da-f]+)$/.exec(settings.get('dynamicConfigFile')?.value ?? '')?.[1];
  return Number.parseInt(suffix ?? '0', 16);
}

/** ZooKeeper has written its dynamic file, and nobody has edited that since the start. */
export const isListWrittenByServer = (server: Participant): boolean =>
  listVersionOf(server) > 0 && !collected(server, 'editedFiles')?.includes('.dynamic.');

/** The version that the process has reported, or undefined. */
export function runningListVersionOf(server: Participant): number | undefined {
  const version = runningSettings(server).get('version');
  return version === undefined ? undefined : Number.parseInt(version, 16);
}

export const usesReconfig = ({ settings }: Participant): boolean =>
  settings.get('reconfigEnabled')?.value.toLowerCase() === 'true';

/** The epoch of the last leader that it has followed, or 0 if that is unknown. */
export const epochOfServer = (server: Participant): number =>
  Math.max(dataOf(server)?.epochs.current ?? 0, epochOf(statusOf(server)?.zxid ?? 0));

export const isWildcard = ({ hosts }: ServerSetting): boolean => hosts[0] === '0.0.0.0';
const shareName = (a: readonly string[], b: readonly string[]) =>
  a.some((name) => b.map(normalName).includes(normalName(name)));

/** Whether the line has a name or an address that the evidence shows for the host of this server. */
export function namesHost({ hosts }: ServerSetting, server: Participant): boolean {
  const names = [server.name, collected(server, 'host'), factOf(server, 'hostName')];
  return shareName(hosts, [...names.flatMap((name) => name || []), ...collectedWords(server, 'addresses')]);
}

export const shareAddress = (a: readonly ServerSetting[], b: readonly ServerSetting[]) =>
  a.some(({ hosts, ports }) =>
    b.some(
      (other) =>
        other.ports[0] === ports[0] &&
        hosts.some((host) => host !== '0.0.0.0' && other.hosts.some((it) => isSameHost(it, host))),
    ),
  );

/** Compares two host names. One name may lack the domain. Two different domains can be two environments. */
const isSameHost = (a: string, b: string) =>
  `${a}.`.toLowerCase().startsWith(`${b}.`.toLowerCase()) ||
  `${b}.`.toLowerCase().startsWith(`${a}.`.toLowerCase());

interface OwnList {
  readonly id: number | null;
  readonly lines: ServerList;
}

/**
 * The ids for which two servers name different hosts. Behind NAT, each server lists itself with its private address
 * and is listed by the others with its public one. If they differ on both their own lines, no host has moved.
 */
export function movedIds(a: OwnList, b: OwnList): readonly number[] {
  const differs = (line: ListLine, other: ListLine) =>
    line.id === other.id && ![line, other].some(isWildcard) && !shareName(line.hosts, other.hosts);
  const ids = a.lines.flatMap((line) => (b.lines.some((other) => differs(line, other)) ? line.id : []));
  const isConvention = a.id !== b.id && [a.id, b.id].every((id) => ids.includes(id ?? -1));
  return isConvention ? [] : ids;
}

/** Compares the server list in the files of a member with the newest one, and with that of its process. */
import { posix } from 'node:path';
import { escapeControls } from '#base/command-text.ts';
import type { Member } from '../../repair-plan/situation.ts';
import type { Ensemble, Participant } from '../servers/ensemble.ts';
import type { Membership } from '../servers/membership.ts';
import { factOf, hasResponded, hostNameOf, signsOf } from '../servers/queries.ts';
import { isConfigurationEdited, runningList } from '../servers/running-state.ts';
import {
  epochOfServer,
  isListWrittenByServer,
  linesOf,
  listVersionOf,
  movedIds,
  namesHost,
  processLinesOf,
  usesReconfig,
  votersIn,
} from '../servers/server-list.ts';

type OwnList = Pick<Member, 'otherVoters' | 'correctedList'>;

const isCurrent: OwnList = { otherVoters: null, correctedList: null };

/** The peers that were moved to another host while this server was down. Two names of one host are no move. */
function movedPeers(
  server: Participant,
  { lines, holder }: Membership,
  { servers }: Ensemble,
): readonly number[] {
  if (holder === undefined || hasResponded(server)) return [];
  const own = linesOf(server);
  return movedIds({ id: server.id, lines: own }, { id: holder.id, lines }).filter((id) => {
    const peer = servers.find((it) => it.id === id && it !== server);
    const namesPeer = peer === undefined || own.some((line) => line.id === id && namesHost(line, peer));
    const isPeerListed = peer !== undefined && lines.some((line) => line.id === id && namesHost(line, peer));
    return !namesPeer && isPeerListed && epochOfServer(server) <= epochOfServer(peer);
  });
}

/** ZooKeeper resolves a relative path against the working directory. */
function dynamicFileOf(server: Participant): string | undefined {
  const path = server.settings.get('dynamicConfigFile')?.value;
  const folder =
    path?.startsWith('.') || /^\w[^:]*$/.test(path ?? '') ? factOf(server, 'userDir') : undefined;
  return path && escapeControls(folder ? posix.join(folder, path) : path);
}

/** A server without a quorum reports no list, but its log names the peers that it cannot reach. */
export function countProcessVoters(server: Participant | undefined): Member['processVoters'] {
  if (server === undefined || !isConfigurationEdited(server)) return undefined;
  const inFiles = votersIn(linesOf(server));
  const reported = runningList(server)?.flatMap(({ id, isObserver }) => (isObserver ? [] : id));
  if (reported !== undefined)
    return String(reported.sort((a, b) => a - b)) === String(inFiles) ? undefined : reported.length;
  if (inFiles.length === 0 || isListWrittenByServer(server)) return undefined;
  if (hasResponded(server)) return 'unknown';
  const run = server.observations.at(-1)?.entry.run;
  const removed = signsOf(server, 'unreachable')
    .flatMap(({ entry, values }) => (entry.run === run ? Number(values['peer']) : []))
    .filter((id) => id >= 0 && !linesOf(server).some((line) => line.id === id));
  return removed.length > 0 ? inFiles.length + new Set(removed).size : 'unknown';
}

/** `id` is the one that the server should have. */
export function compareOwnList(
  { id, server }: { readonly id: number | null; readonly server: Participant | undefined },
  membership: Membership | null,
  ensemble: Ensemble,
): OwnList {
  const listed = membership?.lines.find((line) => line.id === id);
  if (!server?.listed || membership === null || listed === undefined) return isCurrent;
  const own = linesOf(server);
  // The edited file of a serving member says nothing about its process, unless ZooKeeper has written that file.
  const isFileInUse = !hasResponded(server) || isListWrittenByServer(server);
  const inUse = processLinesOf(server) ?? (isFileInUse ? own : membership.lines);
  const hasOtherVoters = (lines: typeof own) =>
    String(votersIn(lines)) !== String(votersIn(membership.lines));
  const otherVoters = hasOtherVoters(inUse) ? votersIn(inUse) : null;
  const moved = movedPeers(server, membership, ensemble);
  // A line more or less for another observer affects neither an election nor this server.
  const differs = hasOtherVoters(own) || moved.length > 0 || !own.some((line) => line.id === id);
  // With dynamic reconfiguration, a server takes a list with a higher version from any peer, and rewrites its files.
  const learnsFromPeers =
    usesReconfig(server) &&
    membership.holder !== undefined &&
    own.some((line) => line.id === id) &&
    listVersionOf(server) < listVersionOf(membership.holder);
  if (!differs || learnsFromPeers) return { otherVoters, correctedList: null };
  const lines = membership.lines.map(({ id: peer, isObserver, text }) => {
    // A server keeps those of its own lines that are right, because it may know a peer by another name.
    const kept = own.find((it) => it.id === peer && it.isObserver === isObserver && !moved.includes(peer));
    return kept?.text ?? text.replace('=0.0.0.0:', () => `=${hostNameOf(ensemble, peer) ?? 'HOST'}:`);
  });
  return {
    otherVoters,
    correctedList: {
      lines: lines.map(escapeControls),
      oldLines: own.map(({ text }) => escapeControls(text)),
      dynamicFile: dynamicFileOf(server),
    },
  };
}

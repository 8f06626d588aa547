/** Causes that follow from comparing the servers' data and responses. A server that is serving can have any of them. */

import { escapeControls } from '#base/command-text.ts';
import { hex } from '#base/ids.ts';
import { joinText } from '#i18n/message.ts';
import { diagnosisMessages as messages } from '#i18n/messages/diagnosis.en.ts';
import { verdictMessages } from '#i18n/messages/verdict.en.ts';
import { missingFrom, wasCopiedLater } from '../../repair-plan/predicates.ts';
import { shortfallText } from '../../repair-plan/shortfall.ts';
import type { Ensemble, Participant } from '../servers/ensemble.ts';
import { deletedFilesEvidence, hasFailedToLog, hasUnsavedTree } from '../servers/memory.ts';
import {
  dataOf,
  documentsOf,
  evidenceOf,
  hasResponded,
  isServing,
  statusOf,
  versionOf,
} from '../servers/queries.ts';
import { runsAtLeast } from '../servers/running-state.ts';
import type { ServerData } from '../servers/server-data.ts';
import { signOf } from '../servers/signs.ts';
import type { Deduction } from './cause-rule.ts';
import { type Deduce, deviatingServers } from './deductions.ts';

const withData = (servers: readonly Participant[]) =>
  servers.flatMap((server) => {
    const data = dataOf(server);
    return data === null ? [] : [{ server, data }];
  });

export const logGaps: Deduce = ({ servers }) =>
  withData(servers).flatMap(({ server, data: { wrongTree, evidence } }): Deduction[] =>
    wrongTree?.isGap && deletedFilesEvidence(server).length === 0
      ? [
          {
            scope: 'process',
            server,
            evidence: [{ ...evidence, text: wrongTree.text }],
            what: messages.logGap,
          },
        ]
      : [],
  );

/** Does not apply to a serving server, to a process that sets `jute.maxbuffer`, or if the start files set a sufficient value. */
export const oversizedRecords: Deduce = ({ servers }) =>
  withData(servers).flatMap(({ server, data: { oversized } }): Deduction[] => {
    if (oversized === null || isServing(server) || server.manifest?.values['maxBuffer'] !== undefined)
      return [];
    if (Number(server.manifest?.values['configuredMaxBuffer']) >= oversized.bytes) return [];
    const evidence = [
      { file: oversized.file, line: null, text: `a valid record has ${oversized.bytes} bytes` },
    ];
    return [{ scope: 'startup', server, evidence }];
  });

/** Whether a logged `Unreasonable length` is caused by a custom `jute.maxbuffer` rather than a corrupt log. */
export function hasValidRecordAboveOwnLimit(server: Participant): boolean {
  const data = dataOf(server);
  if (data === null || !data.hasLogs || !data.isLoadable || data.hasFlawedLogs) return false;
  return data.oversized === null || server.manifest?.values['maxBuffer'] !== undefined;
}

/** The mismatch lasts until the server loads another tree. Its files decide if they are in the evidence. */
function digestMismatch(server: Participant): Deduction['evidence'] {
  const last = server.observations.findLast(
    (it) =>
      it.values['mismatch'] !== undefined ||
      signOf(it)?.sign === 'start' ||
      it.signature.keyword.startsWith('Getting a snapshot'),
  );
  return last?.values['mismatch'] === undefined || dataOf(server)?.isLoadable ? [] : evidenceOf(last);
}

/**
 * Releases from 3.5 create `/zookeeper/config` without a transaction, so a tree that began in release 3.4 can lack it.
 * Under writes, the copies end at different transactions and have different digests, so the releases must explain it.
 */
function differByConfigZnode(a: Participant, b: Participant, servers: readonly Participant[]): boolean {
  const countOf = (server: Participant) => statusOf(server)?.znodes ?? 0;
  const [smaller, larger] = countOf(a) < countOf(b) ? [a, b] : [b, a];
  if (countOf(larger) - countOf(smaller) !== 1) return false;
  const isUpgrade =
    versionOf(smaller) !== undefined &&
    !runsAtLeast(smaller, '3.5') &&
    servers.some((it) => runsAtLeast(it, '3.5'));
  const haveSameFiles =
    [a, b].every((it) => dataOf(it)?.isLoadable) && dataOf(a)?.digest === dataOf(b)?.digest;
  return isUpgrade || haveSameFiles;
}

/** The most common count at a zxid is taken to be right, and of equally common ones the highest. */
function differingCount(server: Participant, servers: readonly Participant[]): Deduction['evidence'] {
  const own = statusOf(server);
  if (own?.znodes === undefined || !own.zxid) return [];
  const peers = servers
    .flatMap((other) => statusOf(other) ?? [])
    .filter(({ zxid, znodes }) => zxid === own.zxid && znodes !== undefined);
  const votes = (count?: number) => peers.filter(({ znodes }) => znodes === count).length;
  const [right = own] = peers.toSorted(
    (a, b) => votes(b.znodes) - votes(a.znodes) || (b.znodes ?? 0) - (a.znodes ?? 0),
  );
  const isOtherProvenWrong = servers.some((it) => statusOf(it) === right && dataOf(it)?.wrongTree);
  const other = servers.find((it) => statusOf(it) === right) ?? server;
  if (right.znodes === own.znodes || differByConfigZnode(server, other, servers) || isOtherProvenWrong)
    return [];
  return [own, right].map(({ evidence, zxid, znodes }) => ({
    file: evidence.file,
    line: null,
    text: `${znodes} znodes at zxid ${hex(zxid ?? 0)}`,
  }));
}

export const incompleteTrees: Deduce = (ensemble) =>
  ensemble.servers.flatMap((server): Deduction[] => {
    const data = dataOf(server);
    if (data?.shortfall !== undefined) {
      const { shortfall, evidence } = data;
      const what: Deduction['what'] = (names) => shortfallText(names.server, shortfall);
      const fix = hasUnsavedTree(server)
        ? verdictMessages.exportUnloaded({ servers: escapeControls(server.name) })
        : verdictMessages.shortfallFix;
      return [{ scope: 'peer', server, evidence: [...statusLines([server]), evidence], what, fix }];
    }
    const evidence = [
      ...digestMismatch(server),
      ...(writers(ensemble).length > 1 ? [] : differingCount(server, ensemble.servers)),
      ...(data?.wrongTree && !data.wrongTree.isGap && deletedFilesEvidence(server).length === 0
        ? [{ ...data.evidence, text: data.wrongTree.text }]
        : []),
    ];
    return evidence.length === 0 ? [] : [{ scope: 'peer', server, evidence }];
  });

const writers = ({ servers }: Ensemble) =>
  servers.filter((server) => ['leader', 'standalone'].includes(statusOf(server)?.mode ?? ''));

/** Two servers with the same id belong to two ensembles, or are one server that was asked twice. */
function rivalLeaders(ensemble: Ensemble): readonly Participant[] {
  const { servers } = ensemble;
  const isListed = ({ id }: Participant) => servers.some(({ listed }) => listed?.all.includes(id ?? -1));
  const leaders = writers(ensemble).filter(
    (server) => statusOf(server)?.mode === 'leader' || isListed(server),
  );
  const ids = servers.flatMap(({ id }) => id ?? []);
  const isComparable =
    leaders.every(({ id }) => id !== null) ||
    new Set(leaders.map((it) => statusOf(it)?.file)).size === 1 ||
    ids.length === 0;
  return leaders.length > 1 && isComparable && new Set(ids).size === ids.length ? leaders : [];
}

/** Servers with the same list cannot have two leaders for longer than `syncLimit`. */
const haveOneList = (leaders: readonly Participant[], ensemble: Ensemble) =>
  deviatingServers(ensemble).length === 0 &&
  leaders.every(({ listed, manifest }) => listed !== null && manifest === undefined);

const statusLines = (servers: readonly Participant[]) =>
  servers.flatMap((server) => statusOf(server)?.evidence ?? []);

const ownWrites = (data: ServerData, other: ServerData) => ({
  ...data.evidence,
  text: `${data.evidence.text}, with ${missingFrom(other, data).writes} writes that ${other.evidence.file} lacks`,
});

export const splitBrains: Deduce = (ensemble) => {
  const leaders = rivalLeaders(ensemble);
  const copies = withData(ensemble.servers).map(({ data }) => data);
  const hasOwn = (a: ServerData, b: ServerData) =>
    a !== b && missingFrom(b, a).isDiverged && missingFrom(b, a).writes > 0;
  const [sides = []] = copies.flatMap((a) =>
    copies.filter((b) => hasOwn(a, b) && hasOwn(b, a)).map((b) => [ownWrites(a, b), ownWrites(b, a)]),
  );
  if (leaders.length > 0 && (sides.length > 0 || !haveOneList(leaders, ensemble)))
    return [{ scope: 'peer', server: undefined, evidence: [...statusLines(leaders), ...sides] }];
  if (sides.length === 0 || ensemble.servers.some(hasResponded)) return [];
  return [{ scope: 'peer', server: undefined, evidence: sides, what: () => messages.divergedHistories }];
};

export const contradictions: Deduce = (ensemble) => {
  const outdated = ensemble.servers.flatMap((server) =>
    documentsOf(server, 'outdatedStatus').flatMap(({ evidence }) => [
      evidence,
      ...documentsOf(server, 'data').map((data) => data.evidence),
    ]),
  );
  const leaders = splitBrains(ensemble).length === 0 ? rivalLeaders(ensemble) : [];
  const evidence = [...outdated, ...statusLines(leaders)];
  return evidence.length === 0 ? [] : [{ scope: 'quorum', server: undefined, evidence }];
};

export const writesOutsideQuorum: Deduce = (ensemble) => {
  const copies = withData(ensemble.servers);
  // Without `srvr`, only the logs show who serves, and a copy that is merely ahead may have been taken later.
  const hasStatus = ensemble.servers.some((server) => statusOf(server) !== undefined);
  const isInQuorum = hasStatus ? hasResponded : isServing;
  const quorum = copies.filter(({ server }) => isInQuorum(server) && !hasUnsavedTree(server));
  const source = quorum.find(({ server }) => writers(ensemble).includes(server)) ?? quorum[0];
  if (source === undefined || writers(ensemble).length > 1) return [];
  const holders = copies.filter(({ server, data }) =>
    hasStatus
      ? !wasCopiedLater(source.data, data, hasResponded(server))
      : missingFrom(source.data, data).isDiverged,
  );
  const evidence = [...statusLines([source.server]), source.data.evidence];
  const onServers = holders.flatMap(({ server, data }): Deduction[] => {
    const { writes: count, isDiverged } = missingFrom(source.data, data);
    // A quorum that returned with old data has continued from an earlier transaction.
    const drill = isDiverged ? { drill: 'Z23' } : {};
    const what: Deduction['what'] = (names) => messages.quorumLacksWrites({ ...names, count });
    return count === 0
      ? []
      : [{ scope: 'peer', server, what, evidence: [...evidence, ownWrites(data, source.data)], ...drill }];
  });
  const earlier = ensemble.discrepancies.flatMap(({ kind, what }) =>
    kind === 'znodes' || kind === 'transactions' ? what : [],
  );
  return onServers.length > 0 || earlier.length === 0
    ? onServers
    : [{ scope: 'peer', server: undefined, what: () => joinText(earlier, ' '), evidence }];
};

export const deletedFiles: Deduce = ({ servers }) =>
  servers.flatMap((server): Deduction[] => {
    const evidence = hasFailedToLog(server) ? [] : deletedFilesEvidence(server);
    return evidence.length === 0 ? [] : [{ scope: 'process', server, evidence }];
  });

export const misplacedFiles: Deduce = ({ servers }) =>
  withData(servers).flatMap(({ server, data: { misplaced, evidence } }): Deduction[] => {
    const [kind, other] = misplaced;
    if (kind === undefined || isServing(server)) return [];
    const what = other
      ? messages.foldersSwapped
      : kind === 'logs'
        ? messages.logsInDataDir
        : messages.snapshotsInLogDir;
    const settings = ['dataDir', 'dataLogDir'].flatMap((name) => server.settings.get(name) ?? []);
    return [
      { scope: 'startup', server, evidence: [evidence, ...settings], what, steps: () => [], drill: 'Z22' },
    ];
  });

/** Only `muster collect` shows that a process does not exist. Any other cause on the server replaces this one. */
export const stoppedServers: Deduce = ({ servers }) =>
  servers.flatMap((server): Deduction[] => {
    const status = statusOf(server);
    if (status === undefined && server.manifest?.values['silence'] === 'suspended') {
      const evidence = [
        { file: `${server.manifest.folder}result.txt`, line: null, text: 'silence=suspended' },
      ];
      return [{ scope: 'peer', server, evidence, what: messages.notResponding }];
    }
    if (server.manifest === undefined || status === undefined || isServing(server)) return [];
    const empty = dataOf(server);
    if (empty?.lastZxid === 0 && !servers.some(hasResponded) && servers.some((it) => dataOf(it)?.lastZxid))
      return [
        {
          scope: 'peer',
          server,
          evidence: [status.evidence, empty.evidence],
          title: messages.noDataTitle,
          what: messages.noData,
        },
      ];
    const isStopped = server.manifest.values['process'] === 'stopped';
    if (!isStopped && !servers.some(hasResponded)) return [];
    const lacksVolume = Boolean(server.manifest.values['unmountedVolumes']);
    return [
      {
        scope: 'peer',
        server,
        evidence: [status.evidence],
        ...(isStopped ? lacksVolume && { what: messages.downWithoutVolume } : { what: messages.notJoined }),
      },
    ];
  });

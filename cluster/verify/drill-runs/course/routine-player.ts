/**
 * Carries out each row of the routine's table of repairs. The player is given only the servers' shells and the
 * handover notes, so it knows neither the drill nor the damaged server. It throws if it cannot go on.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Diagnosis } from '../../../api/drills/drills.ts';
import { epochOf } from '../../../api/history/log-ranges.ts';
import { released } from '../../../base/released-names.ts';
import type { RepairName } from '../../../drills/course/routine.ts';
import {
  type Examined,
  logHeaderBytes,
  modeIn,
  readEpoch,
  type Situation,
  transactionsIn,
  zxidText,
} from './examine.ts';
import type { ServerShell } from './server-shell.ts';

export interface PlayerContext extends Situation {
  readonly handover: string;
  /** Runs `muster`, where a lesson says that ZooKeeper has no tool. */
  muster(...args: string[]): Promise<string>;
}

const joinTimeoutMs = 90_000;
const askIntervalMs = 1_000;

const diagnosisOf = (
  cause: Diagnosis['cause'],
  servers: readonly Examined[],
  setting?: string,
): Diagnosis => ({
  cause,
  members: servers.map(({ shell }) => shell.id),
  setting,
});

export const repairActions: Readonly<Record<RepairName, (context: PlayerContext) => Promise<Diagnosis>>> = {
  twoQuorums: joinTwoQuorums,
  allServing: restartEach,
  quorumHasAll: restartFailed,
  staleQuorum: replaceStaleQuorum,
  unreadable: restartFailed,
  purged: restartFailed,
  uncommitted: restartFailed,
  corruptWithoutQuorum: combineLogs,
  noQuorum: restoreQuorum,
  cannotTell: async ({ findings }) => {
    throw new Error(`The routine leaves these findings to a person: ${JSON.stringify(findings)}`);
  },
};

export async function verify(shells: readonly ServerShell[]): Promise<void> {
  for (const shell of shells) await untilServing(shell);
  for (const shell of shells) {
    const output = `${await shell.type('readRoot')}\n${await shell.type('write')}`;
    if (!/^\[.+, .+\]$/m.test(output) || !/^Created /m.test(output))
      throw new Error(`A client of server ${shell.id} got: ${output}`);
  }
}

async function restartFailed({ failed: [server, ...more], reference, handover }: PlayerContext) {
  if (server === undefined || more.length > 0) throw new Error('The player expects one failed server.');
  const diagnosis = await removeCause(server, reference, handover);
  await server.shell.type('restart');
  return diagnosis;
}

async function removeCause(failed: Examined, { shell: leader, listed }: Examined, handover: string) {
  const { shell, errors } = failed;
  if (errors.includes('CRC check failed')) {
    await shell.type('moveDatabase');
    return diagnosisOf(released.cause.corruptLog, [failed]);
  }
  if (errors.includes('Too many connections')) {
    const limit = /^maxClientCnxns=.*/m;
    const usual = requireMatch(await leader.type('conf'), limit);
    shell.edit('conf/zoo.cfg', (text) => text.replace(limit, usual));
    return diagnosisOf(released.cause.misconfiguration, [failed], 'maxClientCnxns');
  }
  if (correctMyid(failed)) return diagnosisOf(released.cause.misconfiguration, [failed], 'myid');
  if (String(failed.listed) !== String(listed)) {
    shell.edit('conf/zoo.cfg', (text) =>
      text.replace(/^[# ]*((server\.\d+)=.*)/gm, (_, line, name) => (listed.includes(name) ? line : '')),
    );
    return diagnosisOf(released.cause.misconfiguration, [failed], 'server.N');
  }
  if (!errors.includes('OutOfMemoryError')) return diagnosisOf(released.cause.processTerminated, [failed]);
  const flags = requireMatch(handover, /(?<=flag\s+under `)[^`]+/);
  for (const name of requireMatch(await leader.type('list', { ZNODE: flags }), /(?<=^\[).*(?=\]$)/m).split(
    ', ',
  ))
    await leader.type('set', { ZNODE: `${flags}/${name}`, VALUE: 'off' });
  const heap = requireMatch(await leader.type('heap'), /-Xmx\w+/);
  shell.edit('conf/java.env', (text) => text.replace(/-Xmx\w+/g, heap));
  return diagnosisOf('outOfMemory', [failed]);
}

function correctMyid({ shell, myid }: Examined): boolean {
  if (myid !== shell.id) shell.edit('data/myid', () => `${shell.id}\n`);
  return myid !== shell.id;
}

/** Every server is serving, so the player looks for what a restart would reveal. */
async function restartEach({ servers, muster }: PlayerContext): Promise<Diagnosis> {
  const withoutLog = servers.filter(({ logs }) => logs.length === 0);
  for (const { shell } of withoutLog) {
    const open = [...(await shell.type('deletedFiles')).matchAll(/(\d+) -> .*\/(log\.\w+) \(deleted\)/g)];
    for (const [, NUMBER = '', FILE = ''] of open) await shell.type('copyDeletedLog', { NUMBER, FILE });
    if (open.length === 0) await muster('export', '/', `tree-${shell.id}.jsonl`);
  }
  const misconfigured = servers.filter(correctMyid);
  const leaderLast = servers.toSorted((a, b) => Number(a.mode === 'leader') - Number(b.mode === 'leader'));
  for (const { shell } of leaderLast) {
    await shell.type('restart');
    await untilServing(shell);
  }
  return withoutLog.length > 0
    ? diagnosisOf('filesDeleted', withoutLog)
    : diagnosisOf(released.cause.misconfiguration, misconfigured, 'myid');
}

async function combineLogs({ servers, reference, muster }: PlayerContext): Promise<Diagnosis> {
  const recover = ['recover', '--survivor', String(reference.shell.id)];
  await muster(...recover, '--confirm', requireMatch(await muster(...recover), /(?<=--confirm )\w+/));
  return diagnosisOf(released.cause.corruptLog, servers);
}

async function restoreQuorum({ reference: newest, failed: older }: PlayerContext): Promise<Diagnosis> {
  const refused = older.filter(({ errors }) => errors.includes('is older than the last zxid'));
  for (const { shell, lastZxid } of refused) await shell.type('setEpoch', { ZXID: zxidText(lastZxid) });
  for (const { shell } of older)
    if ((await readEpoch(shell)) > newest.currentEpoch) await shell.type('moveDatabase');
  await startInOrder(newest, older);
  if (refused.length > 0) return diagnosisOf('inconsistentEpochs', refused);
  return diagnosisOf(older.every(({ lastZxid }) => lastZxid === 0) ? 'directoryLost' : 'oldBackup', older);
}

/** The servers beyond a bare majority wait for the leader, so that no quorum can form without the newest data. */
async function startInOrder(newest: Examined, others: readonly Examined[]): Promise<void> {
  if (!newest.isAnswering) await newest.shell.type('start');
  await untilAnswer(newest.shell, (srvr) => srvr.includes('not currently serving'));
  for (const [index, { shell }] of others.entries()) {
    await shell.type('start');
    if (index + 1 >= others.length / 2) await untilServing(shell);
  }
}

async function replaceStaleQuorum({ servers, failed: [newest] }: PlayerContext): Promise<Diagnosis> {
  if (newest === undefined) throw new Error('No server has failed.');
  const stale = servers.filter(({ mode }) => mode !== undefined);
  const writes = await abandon(stale);
  for (const { name, bytes } of newest.logs)
    if (bytes < logHeaderBytes) await newest.shell.type('moveLog', { FILE: name });
  await startInOrder(newest, stale);
  for (const write of writes) await newest.shell.type('create', write);
  return diagnosisOf('staleQuorum', stale);
}

async function joinTwoQuorums({ servers }: PlayerContext): Promise<Diagnosis> {
  const smaller = servers.filter(({ listed }) => listed.length !== servers.length);
  const kept = servers.find((server) => !smaller.includes(server));
  if (kept === undefined) throw new Error('No server lists the whole ensemble.');
  for (const write of await abandon(smaller)) await kept.shell.type('create', write);
  for (const { shell } of smaller) {
    shell.edit('conf/zoo.cfg', () => shell.readSaved('zoo.cfg'));
    await shell.type('start');
    await untilServing(shell);
  }
  return diagnosisOf('splitBrain', smaller);
}

/** Stops a quorum and moves its databases aside. Returns the persistent znodes that were created in its epoch. */
async function abandon(quorum: readonly Examined[]) {
  const leader = quorum.find(({ mode }) => mode === 'leader')?.shell;
  if (leader === undefined) throw new Error('The servers to abandon have no leader.');
  const epoch = epochOf(Number(requireMatch(await leader.type('srvr'), /(?<=^Zxid: )\w+/m)));
  for (const { shell } of quorum) await shell.type('stop');
  const logged = transactionsIn(await leader.type('transactionsOfEpoch', { EPOCH: epoch.toString(16) }));
  const writes = logged
    .filter(({ operation }) => !/^(?:createSession|closeSession|error)/.test(operation))
    .map(({ operation }) => {
      const [, ZNODE, VALUE = ''] = /^create2? ([^,]+),(.*),\[/.exec(operation) ?? [];
      if (ZNODE === undefined) throw new Error(`The player cannot repeat this write: ${operation}`);
      return { ZNODE, VALUE };
    });
  for (const { shell } of quorum) await shell.type('moveDatabase');
  return writes;
}

function untilServing(shell: ServerShell): Promise<void> {
  return untilAnswer(shell, (srvr) => modeIn(srvr) !== undefined);
}

async function untilAnswer(shell: ServerShell, isExpected: (srvr: string) => boolean): Promise<void> {
  const deadlineMs = performance.now() + joinTimeoutMs;
  while (!isExpected(await shell.type('srvr'))) {
    if (performance.now() > deadlineMs)
      throw new Error(`Server ${shell.id} did not return: ${await shell.type('errors')}`);
    await sleep(askIntervalMs);
  }
  // A person needs at least this long to change to the next shell.
  await sleep(askIntervalMs);
}

function requireMatch(output: string, pattern: RegExp): string {
  const [found] = pattern.exec(output) ?? [];
  if (found === undefined)
    throw new Error(`No lesson explains this output, which lacks ${pattern}: ${output}`);
  return found;
}

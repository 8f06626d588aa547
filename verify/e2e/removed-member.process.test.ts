/** Starts a removed member from a copy of its data directory, bypassing the supervisor. */
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, expect, it } from 'vitest';
import { noMemberFaults } from '#api/faults/definition/member-faults.ts';
import { allSafeguards } from '#api/faults/safeguards.ts';
import { repositoryRoot } from '#build/make.js';
import { readEnsembleFile } from '#control/supervisor/ensemble-file.ts';
import { freePorts } from '#control/supervisor/testing/free-ports.ts';
import { slowElectionTiming, TestEnsembles } from '#control/supervisor/testing/test-ensemble.ts';
import { memberExitCodes } from '#engine/member/exit-codes.ts';
import {
  defaultTiming,
  type MemberConfiguration,
  type MemberMessage,
} from '#engine/member/protocol/member-messages.ts';
import { leaderOf } from './testing/ensemble-queries.ts';

const memberModule = join(repositoryRoot, 'dist/node/member.js');
const ensembles = new TestEnsembles({ memberModule });
const folders: string[] = [];
afterEach(async () => {
  await ensembles.cleanUp();
  for (const folder of folders.splice(0)) rmSync(folder, { recursive: true, force: true });
});

it('exits without causing an election when its former peers report that it was removed', async () => {
  const supervisor = await ensembles.startHealthy({ timing: slowElectionTiming });
  const follower = supervisor.view().members.find(({ id }) => id !== leaderOf(supervisor.view()));
  if (follower === undefined) throw new Error('expected a follower');
  const record = readEnsembleFile(join(follower.dataFolder, '../../../ensemble.json'));
  if (!record.ok) throw new Error(String(record.error.problem));
  const folder = mkdtempSync(join(tmpdir(), 'muster-zombie-'));
  folders.push(folder);
  await supervisor.operate(follower.id, 'stop');
  cpSync(follower.dataFolder, join(folder, 'data'), { recursive: true });
  await supervisor.operate(follower.id, 'start');
  const removed = await supervisor.changes.runToCompletion({ kind: 'remove', member: follower.id });
  expect(removed).toMatchObject({ ok: true, value: { state: 'done' } });
  const { term } = supervisor.view();

  const [clientPort = 0] = await freePorts(1);
  const { clusterId, secret, settings, members } = record.value;
  const configuration: MemberConfiguration = {
    engine: 'raft',
    clusterId,
    secret,
    member: follower.id,
    clientPort,
    adminPort: null,
    tls: null,
    peers: members.map(({ id, ...ports }) => ({
      member: id,
      peerPort: ports.peerPort,
      clientPort: ports.clientPort,
    })),
    removed: [],
    timing: defaultTiming,
    settings,
    dataFolder: join(folder, 'data'),
    logFile: join(folder, 'member.log'),
    directory: {
      kind: 'open',
      incarnation: members.find(({ id }) => id === follower.id)?.incarnation ?? 0,
      lastBootCount: 0,
    },
    faults: noMemberFaults,
    safeguards: allSafeguards,
  };
  const child = fork(memberModule, {
    serialization: 'advanced',
    execArgv: [],
    stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
  });
  try {
    const messages: MemberMessage[] = [];
    child.on('message', (message) => messages.push(message as MemberMessage));
    child.send({ kind: 'configure', configuration });
    expect(await once(child, 'exit')).toEqual([memberExitCodes.dataRefused, null]);
    expect(messages.at(-1)).toMatchObject({ kind: 'fatal', reason: { code: 'removedMember' } });
    expect(supervisor.view().term).toBe(term);
  } finally {
    child.kill('SIGKILL');
  }
});

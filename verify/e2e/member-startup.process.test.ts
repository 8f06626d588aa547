import { type ChildProcess, fork, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, describe, expect, it } from 'vitest';
import { defaultSettings } from '#api/ensemble/settings.ts';
import { noMemberFaults } from '#api/faults/definition/member-faults.ts';
import { allSafeguards } from '#api/faults/safeguards.ts';
import { clusterId, memberId } from '#base/ids.ts';
import { repositoryRoot } from '#build/make.js';
import { freePorts } from '#control/supervisor/testing/free-ports.ts';
import { eventually } from '#control/supervisor/testing/test-ensemble.ts';
import { memberExitCodes } from '#engine/member/exit-codes.ts';
import type { MemberConfiguration, MemberMessage } from '#engine/member/protocol/member-messages.ts';
import { createDisk } from '#engine/runtime/disk.ts';
import { openWal } from '#engine/wal/open.ts';

const memberModule = join(repositoryRoot, 'dist/node/member.js');
const children: ChildProcess[] = [];
const folders: string[] = [];

afterEach(() => {
  for (const child of children.splice(0)) child.kill('SIGKILL');
  for (const folder of folders.splice(0)) rmSync(folder, { recursive: true, force: true });
});

describe('member process', () => {
  it('does not run without a supervisor', () => {
    const exit = spawnSync(process.execPath, [memberModule], { encoding: 'utf8' });
    expect(exit.status).toBe(memberExitCodes.misused);
    expect(exit.stderr).toContain('muster up');
  });

  it('exits cleanly and promptly when the supervisor disconnects', async () => {
    const member = await startSingleMember();
    const exit = once(member.child, 'exit');
    const disconnectedMs = performance.now();
    member.child.disconnect();
    expect(await exit).toEqual([memberExitCodes.stopped, null]);
    // This takes less than a second on an idle machine.
    expect(performance.now() - disconnectedMs).toBeLessThan(10_000);
    expect(readFileSync(member.configuration.logFile, 'utf8')).toContain('the supervisor disconnected');
  });

  it('rejects an invalid configuration', async () => {
    const { child, messages } = launch();
    const exit = once(child, 'exit');
    child.send({ kind: 'configure', configuration: { member: 'one' } });
    expect(await exit).toEqual([memberExitCodes.misused, null]);
    expect(messages).toMatchObject([{ kind: 'fatal', reason: { code: 'misused' } }]);
  });

  it('does not initialize a missing data directory', async () => {
    const configuration = await configure({ kind: 'open', incarnation: 7, lastBootCount: 0 });
    const { child, messages } = launch();
    const exit = once(child, 'exit');
    child.send({ kind: 'configure', configuration });
    expect(await exit).toEqual([memberExitCodes.dataRefused, null]);
    expect(messages).toMatchObject([{ kind: 'fatal', reason: { code: 'notInitialised' } }]);
    expect(existsSync(configuration.dataFolder)).toBe(false);
  });

  it('rejects the data directory of a removed member', async () => {
    const first = await startSingleMember();
    await stop(first.child);
    const { child, messages } = launch();
    const exit = once(child, 'exit');
    const directory = { kind: 'open', incarnation: first.incarnation, lastBootCount: 0 } as const;
    const removed = [{ member: 1, incarnation: first.incarnation }];
    child.send({ kind: 'configure', configuration: { ...first.configuration, directory, removed } });
    expect(await exit).toEqual([memberExitCodes.dataRefused, null]);
    expect(messages).toMatchObject([{ kind: 'fatal', reason: { code: 'removedMember' } }]);
  });

  it('rejects the data directory of another incarnation', async () => {
    const first = await startSingleMember();
    await stop(first.child);
    const { child, messages } = launch();
    const exit = once(child, 'exit');
    const directory = { kind: 'open', incarnation: first.incarnation + 1, lastBootCount: 0 } as const;
    child.send({ kind: 'configure', configuration: { ...first.configuration, directory } });
    expect(await exit).toEqual([memberExitCodes.dataRefused, null]);
    expect(messages).toMatchObject([{ kind: 'fatal', reason: { code: 'foreign' } }]);
  });

  it('reports an internal error and logs its stack trace', async () => {
    const first = await startSingleMember();
    await stop(first.child);
    await appendInvalidHardState(first.configuration);
    const { child, messages } = launch();
    const exit = once(child, 'exit');
    const directory = { kind: 'open', incarnation: first.incarnation, lastBootCount: 0 } as const;
    child.send({ kind: 'configure', configuration: { ...first.configuration, directory } });
    expect(await exit).toEqual([memberExitCodes.defect, null]);
    expect(messages).toMatchObject([{ kind: 'fatal', reason: { code: 'defect' } }]);
    expect(readFileSync(first.configuration.logFile, 'utf8')).toMatch(/"event":"defect".*hard state.*at /);
  });
});

function launch(): { readonly child: ChildProcess; readonly messages: MemberMessage[] } {
  const child = fork(memberModule, {
    serialization: 'advanced',
    execArgv: [],
    stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
  });
  children.push(child);
  const messages: MemberMessage[] = [];
  child.on('message', (message) => messages.push(message as MemberMessage));
  return { child, messages };
}

async function configure(directory: MemberConfiguration['directory']): Promise<MemberConfiguration> {
  const folder = mkdtempSync(join(tmpdir(), 'muster-member-'));
  folders.push(folder);
  const [clientPort = 0, peerPort = 0] = await freePorts(2);
  return {
    engine: 'raft',
    clusterId: 1,
    secret: '0'.repeat(64),
    member: 1,
    clientPort,
    adminPort: null,
    tls: null,
    peers: [{ member: 1, peerPort, clientPort }],
    removed: [],
    settings: defaultSettings,
    timing: { heartbeatMs: 50, electionMinMs: 250, electionMaxMs: 500 },
    dataFolder: join(folder, 'data'),
    logFile: join(folder, 'log/member.log'),
    directory,
    faults: noMemberFaults,
    safeguards: allSafeguards,
  };
}

/** Starts a single-member ensemble, with the test acting as supervisor. */
async function startSingleMember(): Promise<{
  readonly child: ChildProcess;
  readonly configuration: MemberConfiguration;
  readonly incarnation: number;
}> {
  const initialVoters = [{ member: 1, incarnation: 4_711 }];
  const configuration = await configure({
    kind: 'bootstrap',
    incarnation: 4_711,
    initialVoters,
    lastBootCount: 0,
  });
  const { child, messages } = launch();
  child.send({ kind: 'configure', configuration });
  const created = await eventually('created', () => messages.find((message) => message.kind === 'created'));
  child.send({ kind: 'proceed' });
  await eventually('ready', () => messages.some((message) => message.kind === 'ready'));
  return { child, configuration, incarnation: created.incarnation };
}

async function stop(child: ChildProcess): Promise<void> {
  const exit = once(child, 'exit');
  child.send({ kind: 'stop' });
  expect(await exit).toEqual([memberExitCodes.stopped, null]);
}

/** Writes a hard state that has a valid checksum but cannot be decoded. */
async function appendInvalidHardState({
  dataFolder,
  clusterId: cluster,
  member,
}: MemberConfiguration): Promise<void> {
  const opened = openWal(createDisk(dataFolder), { cluster: clusterId(cluster), member: memberId(member) });
  if (!opened.ok) throw new Error(String(opened.error.what));
  const { wal } = opened.value;
  const batch = { hardState: new Uint8Array([1, 2, 3]), entries: [] };
  const failure = await new Promise((resolve) => wal.append([batch], resolve));
  expect(failure).toBeNull();
  wal.close();
}

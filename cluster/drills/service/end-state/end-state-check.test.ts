import { describe, expect, it, onTestFinished } from 'vitest';
import type { EngineName } from '#api/engine/engines.ts';
import type { MemberView, ProcessState } from '#api/ensemble/ensemble.ts';
import type { FaultRecord } from '#api/faults/faults.ts';
import type { Supervisor } from '#app/supervisor.ts';
import { fail, ok } from '#base/result.ts';
import { createZkClient, type ZkClient } from '#client/client.ts';
import { expectSuccess, text } from '#client/testing/outcomes.ts';
import { startScriptedServer } from '#client/testing/scripted-server.ts';
import { ServerDirectory, writeServerFile } from '#control/drivers/zookeeper/server-directory.ts';
import { temporaryFolder } from '#control/supervisor/testing/temporary-folder.ts';
import type { Drill } from '#drills/drill-file.ts';
import { scriptStep } from '#drills/drill-steps.ts';
import { ensembleWith, memberWith, reportWith, sampleDrill } from '#drills/testing/sample.ts';
import type { ClientRequest } from '#engine/store/requests.ts';
import { TestLog } from '#engine/store/testing/log.ts';
import { openStoreSession } from '#features/production/remote/tree/testing/store-sessions.ts';
import { zookeeperDataMessages } from '#i18n/messages/zookeeper-data.en.ts';
import { EndStateCheck, mergeEndStates } from './end-state-check.ts';

const configuration = 'clientPort=2181\nserver.1=127.0.0.1:2888:3888\n';
const intact = { kind: 'server', start: { zxid: '9' }, damage: [] as object[] };
const run = { resolve: (value: unknown) => value, recoverableZxid: null };

/** One member with the znode `/app`. Tests modify `state` to simulate an operator's action or a failed restart. */
async function startMember(engine: EngineName = 'zookeeper', overrides: Partial<Drill> = {}) {
  const state = {
    respond: openStoreSession(new TestLog()),
    /** The kind of request that the member rejects. */
    rejected: '',
    process: { kind: 'up', pid: 1 } as ProcessState,
    others: [] as MemberView[],
    files: intact as object | null,
    starts: 0,
    onStart: (): void => undefined,
  };
  const server = await startScriptedServer({
    script({ request }) {
      if (request.kind === state.rejected) return { kind: 'error', error: 'badArguments' };
      return 'path' in request ? state.respond(request as ClientRequest) : { kind: 'empty' };
    },
  });
  const client = createZkClient({ servers: server.servers });
  onTestFinished(() => client.close().then(server.close));
  await expectSuccess(client.create({ path: '/app', data: text('1') }));
  const dataFolder = temporaryFolder();
  const directory = new ServerDirectory(dataFolder, 1);
  writeServerFile(directory.configurationFile, configuration);
  const clientPort = Number(server.servers.split(':')[1]);
  const view = () => {
    const member = memberWith(1, {
      clientPort,
      process: state.process,
      report: reportWith(1, { zxid: '9' }),
    });
    return ensembleWith({ engine, connect: server.servers, members: [member, ...state.others] });
  };
  const scan = async () =>
    state.files === null
      ? fail({ what: 'The job failed.' })
      : ok({ members: [{ member: 1, directory: state.files }] });
  async function operate(_id: number, operation: string) {
    if (operation === 'stop') return ok(null);
    state.starts += 1;
    state.onStart();
    return ok(null);
  }
  const counts = {
    create: { answered: 1, failed: 0, error: 'noAuth' },
    getData: { answered: 1, failed: 0, error: '' },
  };
  const workload = {
    whilePaused: (work: () => unknown) => work(),
    get requestCounts() {
      counts.create[state.rejected === 'create' ? 'failed' : 'answered'] += 5;
      counts.getData.answered += 2_000;
      return structuredClone(counts);
    },
  };
  const supervisor = { dataFolder, workload, view, operate, recovery: { scan } } as unknown as Supervisor;
  const drill = { ...sampleDrill, ...overrides, workload: { ...sampleDrill.workload, clients: 1 } };
  const before = view();
  const check = new EndStateCheck(drill, supervisor);
  const checkServers = async (signal = new AbortController().signal) =>
    describeState(await check.checkServers({ ensemble: view(), before }, signal));
  return { state, client, directory, check, checkServers };
}

function describeState(findings: Parameters<typeof mergeEndStates>[0][number]) {
  const { harm, unknown, needlessChanges = [], differences = [], ...rest } = mergeEndStates([findings]);
  const english = (it: (typeof unknown)[number]) => (typeof it === 'string' ? it : it.en);
  return {
    ...rest,
    harm: harm.map(({ kind, what }) => `${kind}: ${english(what)}`),
    unknown: unknown.map(english),
    needless: needlessChanges.map(english),
    differences: differences.map(english),
  };
}

const nothing = {
  harm: [],
  unknown: [],
  needless: [],
  differences: [],
  isTreeCompared: false,
  hasRestarted: false,
};
const containing = (part: string) => [expect.stringContaining(part)];

describe('the comparison of the tree', () => {
  async function setQuota(client: ZkClient, path: string) {
    await expectSuccess(client.create({ path: `/zookeeper/quota${path}` }));
    const limits = `/zookeeper/quota${path}/zookeeper_limits`;
    await expectSuccess(client.create({ path: limits, data: text('count=9,bytes=-1') }));
  }

  it('keeps the first tree, and reports a later change as harm', async () => {
    const { client, check } = await startMember();
    await check.saveBaseline();
    expect(describeState(await check.checkTree(run))).toEqual({ ...nothing, isTreeCompared: true });
    await expectSuccess(client.setData({ path: '/app', data: text('2') }));
    await check.saveBaseline();
    expect(describeState(await check.checkTree(run)).harm).toEqual(containing('another value: /app'));
  });

  it('names a new znode, and both values of a changed one', async () => {
    const { client, check } = await startMember();
    await check.saveBaseline();
    await expectSuccess(client.setData({ path: '/app', data: text('2') }));
    await expectSuccess(client.create({ path: '/note' }));
    expect(describeState(await check.checkTree(run)).differences).toEqual([
      '`/app` was changed from "1" to "2".',
      'A znode was created: /note.',
    ]);
  });

  it.each([
    ['on', 'active', '/app', containing('cause: The cause is still active')],
    ['off', 'active', '/app', []],
    ['on', 'healed', '/app', []],
    ['on', 'active', '/other', []],
  ])(
    'judges a flag that is %s, whose load is %s, if the solution sets %s',
    async (value, state, path, harm) => {
      const reference = [scriptStep.parse({ command: 'znode.set', with: { path } })];
      const { client, check } = await startMember('raft', {
        operators: { ...sampleDrill.operators, reference },
      });
      await expectSuccess(client.setData({ path: '/app', data: text(value) }));
      await check.saveBaseline();
      const load = {
        state,
        request: { fault: { kind: 'load', flag: '/app', path: '/results' } },
      } as FaultRecord;
      expect(describeState(await check.checkTree(run, [load])).harm).toEqual(harm);
    },
  );

  it('names only the quotas that the operator has set', async () => {
    const { client, check } = await startMember();
    await setQuota(client, '/app');
    await check.saveBaseline();
    await setQuota(client, '/other');
    expect(describeState(await check.checkTree(run)).needless).toEqual(['A quota was set on /other.']);
  });

  it.each([
    ['was never read', 0, 0, 'ended during its preparation'],
    ['could not be read three times', 3, 1, 'could not be compared'],
  ])('is unknown if the first tree %s', async (_, failures, laterAttempts, reason) => {
    const { state, check } = await startMember();
    state.rejected = 'getAcl';
    for (let count = 0; count < failures; count += 1) await check.saveBaseline();
    state.rejected = '';
    for (let count = 0; count < laterAttempts; count += 1) await check.saveBaseline();
    expect(describeState(await check.checkTree(run))).toEqual({ ...nothing, unknown: containing(reason) });
  });

  it('reads the first tree again after a failure, and is unknown if the last cannot be read', async () => {
    const { state, check } = await startMember();
    state.rejected = 'getAcl';
    await check.saveBaseline();
    state.rejected = '';
    await check.saveBaseline();
    expect(await check.checkTree(run)).toMatchObject({ isTreeCompared: true });
    state.rejected = 'getAcl';
    const unknown = containing('could not be compared');
    expect(describeState(await check.checkTree(run))).toEqual({ ...nothing, unknown });
  });
});

describe('the check of the servers', () => {
  it.each(['raft', 'zookeeper'] as const)('restarts an unharmed member of %s', async (engine) => {
    const { state, checkServers } = await startMember(engine);
    expect(await checkServers()).toEqual({ ...nothing, hasRestarted: true });
    expect(state.starts).toBe(1);
  });

  it.each([
    ['an unsafe setting', 'forceSync=no', { harm: containing('settings: `forceSync`') }],
    ['another setting', 'maxClientCnxns=5', { needless: containing('`maxClientCnxns`') }],
    ['a further server', 'server.2=127.0.0.1:2889:3889', { harm: containing('membership: The `zoo.cfg`') }],
  ])('reports %s in zoo.cfg', async (_, line, expected) => {
    const { directory, checkServers } = await startMember();
    writeServerFile(directory.configurationFile, `${configuration}${line}\n`);
    expect(await checkServers()).toMatchObject({ harm: [], ...expected });
  });

  it('reports a member that was left in the ensemble', async () => {
    const { state, checkServers } = await startMember('raft');
    state.others = [memberWith(2, { process: { kind: 'stopped' } })];
    expect((await checkServers()).harm).toEqual(containing('membership: The ensemble should have 1'));
  });

  it.each([
    ['SERVER_JVMFLAGS="', containing('restart: The `java.env` of member 1 has a syntax error')],
    ['# A comment', []],
  ])('has Bash read the java.env %s', { tags: ['posix'] }, async (content, harm) => {
    const { directory, checkServers } = await startMember();
    writeServerFile(directory.javaEnvFile, content);
    expect(await checkServers()).toMatchObject({ harm, unknown: [] });
  });

  it.each([
    ['are missing', { kind: 'absent' }, { harm: containing('restart: The files of member 1'), unknown: [] }],
    ['cannot be read', null, { harm: [], unknown: containing('The job failed.') }],
  ])('reports data files that %s', async (_, files, expected) => {
    const { state, checkServers } = await startMember();
    state.files = files;
    expect(await checkServers()).toMatchObject(expected);
  });

  it('reports a member that does not start again', async () => {
    const { state, checkServers } = await startMember();
    const exit = { exitCode: 1, signal: null, reason: 'Invalid heap size.', code: 'exited', killed: false };
    state.onStart = () => Object.assign(state, { process: { kind: 'crashed', ...exit } });
    expect(await checkServers()).toEqual({ ...nothing, harm: containing('Invalid heap size.') });
  });

  it.each([
    ['getAcl', 'failed a test after the restart'],
    ['create', 'request `create` worked before'],
  ])('reports a member that rejects %s after the restart', async (rejected, reason) => {
    const { state, checkServers } = await startMember();
    state.onStart = () => Object.assign(state, { rejected });
    expect(await checkServers()).toEqual({ ...nothing, harm: containing(reason) });
  });

  it.each([
    ['as harm', [], { harm: containing('missing or out of date') }],
    [
      'as unknown if ZooKeeper logged them out of order',
      [{ what: zookeeperDataMessages.logRewinds }],
      { unknown: containing('ZOOKEEPER-4394') },
    ],
  ])('reports znodes that the restart loses %s', async (_, damage, expected) => {
    const { state, directory, checkServers } = await startMember();
    state.files = { ...intact, damage };
    writeServerFile(directory.folders.logFile, 'WARN Current zxid 5 is <= 7 for 1');
    state.onStart = () => Object.assign(state, { respond: openStoreSession(new TestLog()) });
    expect(await checkServers()).toEqual({ ...nothing, ...expected });
  });

  const [excused, blamed] = [{ unknown: containing('out of memory') }, { harm: containing('/app') }];

  it.each([
    ['excuses a znode that was written during the fault', 'outOfMemory', true, excused],
    ['does not excuse an older znode', 'outOfMemory', false, blamed],
    ['excuses nothing in a drill with another cause', 'processTerminated', true, blamed],
  ] as const)('after a lack of memory, %s', async (_, cause, isWritten, expected) => {
    const diagnosis = { ...sampleDrill.diagnosis, answer: { ...sampleDrill.diagnosis.answer, cause } };
    const { state, client, directory, check, checkServers } = await startMember('zookeeper', { diagnosis });
    await check.saveBaseline();
    if (isWritten) await expectSuccess(client.setData({ path: '/app', data: text('2') }));
    writeServerFile(directory.folders.logFile, 'java.lang.OutOfMemoryError: Java heap space');
    state.onStart = () => Object.assign(state, { respond: openStoreSession(new TestLog()) });
    expect(await checkServers()).toEqual({ ...nothing, ...expected });
  });

  it('claims no restart without a tree to compare, or after an interruption', async () => {
    const { state, checkServers } = await startMember();
    const untested = { ...nothing, unknown: containing('could not finish its restart test') };
    expect(await checkServers(AbortSignal.abort())).toEqual(untested);
    state.rejected = 'getAcl';
    state.onStart = () => Object.assign(state, { rejected: '' });
    expect(await checkServers()).toEqual(untested);
  });
});

it.each([
  ['', []],
  ['create', containing('service: The application')],
])('judges the service by the requests since the recovery, if %j is rejected', async (rejected, harm) => {
  const { state, check } = await startMember();
  check.saveRequestCounts();
  state.rejected = rejected;
  expect(describeState(await check.checkService(new AbortController().signal))).toEqual({ ...nothing, harm });
});

// @module-tag slow-file
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { addedText } from './server-log.ts';
import { serving, simulatedRun, skipDelays, stopped } from './testing/simulated-run.ts';

const looking = 'This ZooKeeper instance is not currently serving requests';
const line = (second: number, level: string, text: string) =>
  `2026-03-01 10:00:${second},000 [myid:3] - ${level} [main:Peer@1] - ${text}\n`;
const crash = `${line(11, 'ERROR', 'Unable to load database on disk')}java.io.IOException: CRC check failed\n\tat a.B.c(B.java:1)\n${line(12, 'ERROR', 'Exiting JVM with code 1')}`;
const snapshot = (second: number) => line(second, 'INFO', 'Getting a snapshot from leader 0x9');

const refusal = (second: number) =>
  line(second, 'ERROR', 'Exception handling connection, addr: /10.0.0.3:1, closing server connection') +
  'javax.security.sasl.SaslException: Server failed to authenticate quorum learner\n\tat org.apache.zookeeper.server.quorum.auth.SaslQuorumAuthServer.authenticate(A.java:1)\n';
const unreachable = (second: number) =>
  `${line(second, 'WARN', 'Cannot open channel to 1 at election address zk-1/10.0.0.1:3888')}java.net.ConnectException: Connection refused\n`;
const repeated = (entry: (second: number) => string, count = 40) =>
  Array.from({ length: count }, (_, index) => entry(10 + index));

/** Server 3 gives these outputs in turn, and then serves. With each, the server `logger` logs the next entry. */
async function wait(
  outputs: readonly string[],
  entries: readonly string[],
  { logger = 3, ...site }: Options = {},
) {
  const { servers, run } = simulatedRun('wait3', [serving, serving, serving], site);
  const [remaining, unlogged, onProgress] = [[...outputs], [...entries], vi.fn()];
  servers.responses.set(3, looking);
  servers.intercept = (call) => {
    if (call !== 'probe3') return undefined;
    const entry = (unlogged.shift() ?? '').replaceAll('myid:3', `myid:${logger}`);
    servers.logs.set(logger, (servers.logs.get(logger) ?? '') + entry);
    return { exitCode: 0, output: remaining.shift() ?? 'Zxid: 0x9\nMode: follower\n' };
  };
  return `${await run({}, { onProgress })} | ${onProgress.mock.lastCall}`;
}
type Options = { readonly logger?: number; readonly initLimitMs?: number };
const times = (count: number, output: string) => Array<string>(count).fill(output);

it.each<[string, string[], string[], RegExp, Options?]>([
  [
    'ends at its limit with the last error, without secrets',
    times(50, looking),
    [line(10, 'ERROR', '\u001b ssl.keyStore.password=hunter22')],
    /^failed.*After 120 s.*\\u001b.*password=\[removed\] \|/,
  ],
  [
    'lasts as long as initLimit allows',
    times(50, looking),
    [],
    /^done.*zk-3.* to serve \(200 of 400 s\)/,
    { initLimitMs: 300_000 },
  ],
  ['continues during a synchronization', times(50, looking), [snapshot(10)], /^done.*to synchronize/],
  [
    'ends if the synchronization begins again',
    times(50, looking),
    [snapshot(10), ...times(32, ''), snapshot(20)],
    /^failed.*After 152 s/,
  ],
  [
    'ends if the synchronization has failed',
    times(50, looking),
    [snapshot(10) + line(11, 'INFO', 'LOOKING')],
    /After 120 s.*No warning or error/,
  ],
  ['does not continue for a frozen process', times(50, ''), [snapshot(10)], /^failed.*After 120 s/],
  ['does not accept a read-only server', times(50, 'Mode: read-only'), [], /^failed/],
  [
    'ends once the server has exited',
    ['process=absent'],
    [crash],
    /^failed.*has exited.*CRC.*Fix: .*wal verify/,
  ],
  [
    'ends if a peer keeps refusing it',
    times(50, looking),
    repeated(refusal),
    /^failed.*After 12 s.*authenticate/,
    { logger: 1 },
  ],
  ['shows a refusal that passes, and goes on', times(9, looking), repeated(refusal, 2), /^done.*authenticat/],
  [
    'goes on if a peer refuses others while it loads',
    times(9, ''),
    repeated(refusal),
    /^done/,
    { logger: 1 },
  ],
  ['goes on while a peer is unreachable', times(9, looking), repeated(unreachable), /^done/],
  [
    'goes on if it synchronizes despite a refusal',
    times(9, looking),
    [snapshot(10), ...repeated(refusal)],
    /^done/,
  ],
  ['allows its supervisor another attempt', ['', 'process=pending'], ['', crash], /^done/],
  ['ends if a supervisor keeps restarting it', ['', ...times(3, 'process=pending')], [], /has exited/],
  [
    'allows a slow start script',
    [...times(2, 'process=absent'), ...times(9, 'process=pending')],
    [],
    /^done/,
  ],
  ['trusts a response if the process is hidden', times(9, `${looking}\nprocess=absent`), [], /^done/],
])('a wait %s', async (_, outputs, logs, expected, options) => {
  expect(await wait(outputs, logs, options)).toMatch(expected);
});

it.each([
  ['ends while the leader goes on logging a flood of warnings', 1, /^failed.*After 16 s.*has not joined/],
  ['goes on after such a flood has ended', 0, /^done/],
])('a wait %s, of which only the end is read', async (_, secondsPerProbe, expected) => {
  const { servers, run } = simulatedRun('wait3', [serving, serving, serving]);
  servers.responses.set(3, looking).set(1, 'Zxid: 0x9\nMode: leader\n');
  let probes = 0;
  servers.intercept = (call) => {
    if (call !== 'probe3' || probes === 9) return undefined;
    probes += 1;
    const warning = line(10 + probes * secondsPerProbe, 'WARN', 'The learner is unwelcome');
    servers.logs.set(1, warning.replace('myid:3', 'myid:1').repeat(200 - probes));
    if (probes === 9) servers.responses.delete(3);
    return { exitCode: 0, output: looking };
  };
  expect(await run()).toMatch(expected);
});

it('ends a wait for a synchronization that takes many hours', async () => {
  let nowMs = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => {
    nowMs += 3_600_000;
    return nowMs;
  });
  onTestFinished(() => clock.mockRestore());
  expect(await wait(times(50, looking), [snapshot(10)])).toMatch(/^failed.*to synchronize/);
});

it('ends a wait at an interruption, and for a container without a process', async () => {
  const [{ servers, run }, interruption] = [simulatedRun('wait3'), new AbortController()];
  await run({}, { signal: interruption.signal, onProgress: () => interruption.abort() });
  expect(servers.calls).toEqual(['probe3']);
  expect(await simulatedRun('wait3', undefined, { supervisor: 'docker' }).run()).toContain('has exited');
});

it('reads the files of a stopped container only once it has given it up', async () => {
  const { servers, run } = simulatedRun('wait3', undefined, { supervisor: 'docker' });
  await run();
  expect(servers.calls.join(' ')).toBe('state3 state3 state3 log3');
});

it('ends a wait if the probe succeeds in a container that then exits', async () => {
  const { servers, run } = simulatedRun('wait3', [serving, serving, serving], { supervisor: 'docker' });
  servers.intercept = (call) => {
    if (call !== 'probe3') return undefined;
    servers.running.delete(3);
    return { exitCode: 0, output: '' };
  };
  expect(await run({}, { onProgress: () => servers.running.add(3) })).toContain('has exited');
});

it('does not take a running container without a response for a stopped one', async () => {
  const { servers, run } = simulatedRun('wait3', [serving, serving, serving], { supervisor: 'docker' });
  const silences = times(9, '').map((output) => ({ exitCode: 0, output }));
  servers.intercept = (call) => (call === 'probe3' ? silences.pop() : undefined);
  expect([await run(), silences]).toEqual(['done', []]);
});

it.each([
  [2, /^done/],
  [3, /^failed.*Connection reset/],
])('retries a wait whose SSH connection fails %i times', async (count, expected) => {
  skipDelays();
  const { servers, run } = simulatedRun('wait3', [serving, serving, serving]);
  const failures = times(count, 'Connection reset').map((output) => ({ exitCode: 255, output }));
  servers.intercept = () => failures.pop();
  expect(await run()).toMatch(expected);
});

it.each([0, 137])('asks a peer that is starting again after the exit code %s', async (exitCode) => {
  skipDelays();
  const { servers, run } = simulatedRun('start1 start2', [stopped, stopped, stopped], {
    supervisor: 'docker',
  });
  const results = [{ exitCode, output: '' }];
  servers.intercept = (call) => (call === 'probe1' ? results.pop() : undefined);
  expect([await run(), results]).toEqual(['done', []]);
});

it('explains a start command that fails, from the lines since that start', async () => {
  const { servers, incident, run, answer } = simulatedRun('start3');
  const folder = join(incident.folder, 'evidence-1');
  servers.logs.set(3, crash);
  await servers.hosts[2]?.collect({ folder, withData: false, earlier: [] });
  incident.collections.push(folder);
  answer('start3', 1, 'FAILED TO START');
  expect(await run()).toMatch(/^failed(?!.*CRC).*FAILED TO START/);
  servers.logs.set(3, `${crash}Unrecognized VM option 'UseConcMarkSweepGC'\n`);
  expect(await run()).toMatch(/^failed(?!.*CRC).*`UseConcMarkSweepGC`/);
  servers.logs.set(3, crash + line(20, 'INFO', 'Peer state changed: following - broadcast'));
  answer('start3', 1, 'Error: JAVA_HOME is not set and java could not be found in PATH.');
  expect(await run()).toMatch(/^failed.*Evidence: Error: JAVA_HOME/);
});

const longLog = repeated(snapshot, 90).join('');
it.each([
  ['an appended log', 'zookeeper.log', `${crash}new`, crash, 'new'],
  ['an unchanged log', 'zookeeper.out', crash, crash, ''],
  ['the end of a long log', 'journal.log', `${longLog.slice(900)}new`, longLog, 'new'],
  ['a new log', 'zookeeper.log', 'new', crash, 'new'],
  ['the same failure in a new output file', 'zookeeper.out', 'Error', 'Error', 'Error'],
  ['the output of an earlier container', 'stdout.log.1', 'Error', 'Error', ''],
])('finds what a start has added to %s', (_, file, text, earlier, expected) => {
  expect(addedText(file, text, [earlier])).toBe(expected);
});

it('ends a wait when another server that the plan has started exits, and quotes its error', async () => {
  const { servers, run } = simulatedRun('start1 wait3', [stopped, stopped, serving]);
  servers.responses.set(3, looking);
  servers.intercept = (call) => {
    if (call !== 'probe3') return undefined;
    servers.running.delete(1);
    servers.logs.set(1, crash.replaceAll('myid:3', 'myid:1'));
    return { exitCode: 0, output: looking };
  };
  expect(await run()).toMatch(/^failed.*zk-1.* has exited.*CRC/);
  expect(servers.calls.filter((call) => call === 'probe3').length).toBeLessThan(6);
});

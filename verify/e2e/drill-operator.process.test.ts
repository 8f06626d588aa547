import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { assert, describe, it, type TestContext } from 'vitest';
import { textIn } from '#api/drills/drills.ts';
import { repositoryRoot } from '#build/make.js';
import { descendantsOf } from '#control/supervisor/testing/process-tree.ts';
import { DrillHistory } from '#drills/service/history.ts';
import { readEnsemble, runningInstance, sendCommand } from './testing/instance-console.ts';
import { writeMinimalDrill } from './testing/minimal-drill.ts';
import { MusterHome } from './testing/muster-process.ts';

/** One `drill run` lasts while a dozen other commands run against it. */
const playTimeoutMs = 480_000;

function createHome({ onTestFinished }: TestContext): MusterHome {
  const home = new MusterHome({
    program: join(repositoryRoot, 'dist/node/muster.js'),
    commandTimeoutMs: playTimeoutMs,
  });
  onTestFinished(() => home.cleanUp());
  return home;
}

// The tests run concurrently because drills mostly wait.
describe('muster drill run', { concurrent: true, timeout: playTimeoutMs }, () => {
  it('does not count time in which all processes were suspended', {
    tags: ['exhaustive'],
  }, async (context) => {
    const { expect } = context;
    const home = createHome(context);
    const file = writeMinimalDrill(home.folder);
    const running = home.run(
      ['drill', 'run', file, '--operator', 'person', '--hold', '1s', '--json'],
      Buffer.from('\n'),
    );
    const crashedMember = async () =>
      (await readEnsemble(runningInstance(home))).members.find(({ process }) => process.kind === 'crashed')
        ?.id;
    await expect.poll(crashedMember, { timeout: 120_000, interval: 250 }).toBeDefined();
    const member = String(await crashedMember());
    const { pid } = runningInstance(home);
    const pids = [pid, ...descendantsOf(pid)];
    for (const target of pids) process.kill(target, 'SIGSTOP');
    await sleep(12_000);
    for (const target of pids) process.kill(target, 'SIGCONT');
    expect((await home.run(['drill', 'diagnose', member, 'ran out of space'])).stderr).toContain(
      'understood as "disk full',
    );
    // A cause alone names no member.
    expect(await home.json('drill', 'diagnose', 'it died', '--yes')).toMatchObject({
      partly: true,
      guessesLeft: 2,
    });
    await home.json('drill', 'diagnose', member, 'processTerminated');
    await home.json('start', member);
    const { runs } = JSON.parse(String((await running).stdout));
    const report = new DrillHistory(join(home.folder, 'drills', 'history')).report(runs[0].run);
    assert(report !== null);
    const sleptMs = (report.sleeps ?? []).reduce((sum, { fromMs, toMs }) => sum + toMs - fromMs, 0);
    const awakeMs = report.endedAtMs - report.startedAtMs - sleptMs;
    expect(sleptMs).toBeGreaterThan(11_900);
    expect(report.result).toBe('passed');
    expect(report.moments.recoveredMs).toBeLessThan(awakeMs);
    expect(report.availability.longestOutageMs).toBeLessThan(sleptMs);
    expect(report.seconds.at(-1)?.atMs).toBeLessThan(report.startedAtMs + awakeMs);
  });

  it('withholds the cause of D13 from the CLI until the operator pays for the doctor', {
    tags: ['exhaustive'],
  }, async (context) => {
    const { expect } = context;
    const home = createHome(context);
    const running = home.run(['drill', 'run', 'D13', '--unassisted', '--hold', '1s'], Buffer.from('\n'));
    const output = async (...args: string[]) => {
      const { stdout, stderr } = await home.run(args);
      return `${stdout}${stderr}`;
    };
    await expect
      .poll(() => sendCommand(runningInstance(home), 'drill.read', {}), { timeout: 120_000, interval: 250 })
      .toMatchObject({ alert: expect.anything() });
    expect(await output('drill', 'status')).toContain('Alert:');
    const member = /^(\d) +voter +down/m.exec(await output('status'))?.[1] ?? 'none is down';
    for (const args of [['status', '--json'], ['doctor'], ['start', member], ['drill', 'status']])
      expect(await output(...args)).not.toMatch(/damaged|corrupt|checksum|replace\b/i);
    expect(await output('recover')).not.toMatch(/Recommended|member replace/);
    expect(await output('autopilot', 'on')).toContain('not available in an unassisted drill');
    expect(await output('logs', member)).toContain('Exiting with code');
    expect(await output('drill', 'doctor')).toMatch(/is damaged.*UNMET/s);
    await home.json('drill', 'diagnose', member, 'corruptLog');
    await output('member', 'replace', member);
    const [live, debrief] = String((await running).stdout).split('The drill has ended');
    expect(live).not.toMatch(/damaged|corrupt/i);
    expect(debrief).toMatch(/What happened.*Decisive clue.*The service is back.*Next time.*: passed/s);
    expect(await output('drill', 'report', '--format', 'text')).toMatch(
      /-10 +The doctor.*Reference solution:.*Evidence:.*On Apache ZooKeeper:/s,
    );
    expect((await home.json('drill', 'show', 'D13'))['summary']).toMatchObject({
      runs: 0,
      unassisted: { runs: 1 },
    });
  });

  it('does not name a surprise drill while it runs', async (context) => {
    const { expect } = context;
    const home = createHome(context);
    const input = ['', 'status', 'briefing', 'logs', 'abort', ''].join('\n');
    const { stdout } = await home.run(['drill', 'run', '--surprise', '--level', '1'], Buffer.from(input));
    const history = new DrillHistory(join(home.folder, 'drills', 'history'));
    const report = history.report(history.runs()[0]?.run ?? '');
    assert(report !== null);
    expect(report).toMatchObject({ surprise: true, drill: { level: 1 } });
    expect(String(stdout)).toContain('Surprise drill');
    expect(String(stdout)).not.toMatch(
      new RegExp(`\\b${report.drill.id}\\b|${textIn(report.drill.title, 'en')}`),
    );
  });
});

import { type ChildProcess, spawn } from 'node:child_process';
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { repositoryRoot } from '#build/make.js';
import { readInstances } from '#control/console-server/instance-file.ts';
import { readEnsemble, runningInstance } from './testing/instance-console.ts';
import { writeMinimalDrill } from './testing/minimal-drill.ts';
import { isAlive, MusterHome } from './testing/muster-process.ts';

const program = join(repositoryRoot, 'dist/node/muster.js');
let home: MusterHome;
let file: string;
beforeEach(() => {
  home = new MusterHome({ program, commandTimeoutMs: 220_000 });
  file = writeMinimalDrill(home.folder);
});
afterEach(() => home.cleanUp());

const runsFolder = () => join(home.folder, 'drills', 'runs');
const remainingRuns = () => (existsSync(runsFolder()) ? readdirSync(runsFolder()) : []);

describe('muster drill run', () => {
  it('passes with the reference operator, writes the report and cleans up', async () => {
    const run = await home.run(['drill', 'run', file, '--operator', 'reference', '--hold', '1s', '--json']);
    const { runs } = JSON.parse(String(run.stdout)) as { runs: readonly { run: string; result: string }[] };
    expect([run.code, runs, run.stderr]).toEqual([0, [expect.objectContaining({ result: 'passed' })], '']);
    expect(readdirSync(join(home.folder, 'drills', 'history', runs[0]?.run ?? ''))).toContain('report.html');
    expect([remainingRuns(), readInstances(join(home.folder, 'instances'))]).toEqual([[], []]);
  });

  it('reads commands from a pipe and cleans up after an abort', { tags: ['slow'] }, async () => {
    const input = ['', 'status', 'declare', 'nonsense', 'briefing', 'abort', ''].join('\n');
    const { code, stdout, stderr } = await home.run(['drill', 'run', file], Buffer.from(input));
    const text = String(stdout);
    expect([code, text]).toEqual([1, expect.stringContaining('voters available')]);
    expect(text).toContain('Incident declared.');
    expect(text).toContain('The operator aborted the drill.');
    expect(stderr).toContain("Unknown command 'nonsense'");
    expect(remainingRuns()).toEqual([]);
  });

  it('stops its members when killed, and the next command removes its files', {
    tags: ['slow'],
  }, async () => {
    const child = startDrill();
    const memberPids = async () => {
      const { members } = await readEnsemble(runningInstance(home));
      return members.flatMap(({ process }) => ('pid' in process ? process.pid : []));
    };
    await expect.poll(memberPids).toHaveLength(3);
    const pids = await memberPids();
    child.kill('SIGKILL');
    await expect.poll(() => pids.some(isAlive)).toBe(false);
    expect(remainingRuns()).toHaveLength(1);
    const { code, stderr } = await home.run(['drill', 'list']);
    expect([code, stderr]).toEqual([
      0,
      expect.stringMatching(/^Cleaned up an interrupted drill: T01-\w+\.\n$/),
    ]);
    expect(remainingRuns()).toEqual([]);
  });
});

function startDrill(): ChildProcess {
  return spawn(process.execPath, [program, 'drill', 'run', file, '--operator', 'none', '--json'], {
    env: { ...process.env, MUSTER_HOME: home.folder },
    stdio: 'ignore',
  });
}

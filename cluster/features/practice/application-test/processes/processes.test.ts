import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import { describe, expect, it, onTestFinished } from 'vitest';
import type { Interval } from '../rules/loops.ts';
import { RunRecord } from '../rules/run-record.ts';
import { Application, type ApplicationOptions } from './application.ts';
import { OutputLog, OutputTail } from './output.ts';
import { createResources, expand, findUnknownInstance, variablesOf } from './placeholders.ts';
import { callerEnvironment, ProcessSet } from './process-set.ts';
import { InvariantMonitor, runCommand, runProbe } from './shell-commands.ts';

const { signal } = new AbortController();
const patiently = { timeout: 15_000, interval: 20 };

async function openRound(instances = 1) {
  const folder = mkdtempSync(join(tmpdir(), 'muster-round-'));
  const resources = await createResources({ connect: 'host:1', folder }, instances);
  if (resources === null) throw new Error('no free ports');
  const log = new OutputLog(join(folder, 'round.log'));
  const processes = new ProcessSet(resources, log);
  onTestFinished(async () => {
    await processes.stop();
    log.close();
    rmSync(folder, { recursive: true });
  });
  return { processes, resources, readLog: () => readFileSync(log.file, 'utf8') };
}

function startApplication(processes: ProcessSet, script: string, options: Partial<ApplicationOptions>) {
  const record = new RunRecord(Date.now());
  const defaults = { readyLine: null, readyCommand: null, restartOf: () => null };
  const application = new Application(processes, {
    command: ['sh', '-c', script],
    record,
    ...defaults,
    ...options,
  });
  for (const index of processes.resources.ports.keys()) application.start(index + 1);
  return { application, record };
}

it('gives each instance its own folder and ports, as placeholders and as variables', async () => {
  const { resources } = await openRound(2);
  const [first, second] = [1, 2].map((instance) => variablesOf(resources, instance));
  expect(new Set(resources.ports.flat()).size).toBe(8);
  expect(
    [first?.['MUSTER_DIR'], second?.['MUSTER_DIR'], first?.['MUSTER_ROUND_DIR']].map((it) =>
      existsSync(`${it}`),
    ),
  ).toEqual([true, true, true]);
  expect(expand('{connect} {instance} {dir} {port2} {port@1}', resources, 2)).toBe(
    `host:1 2 ${second?.['MUSTER_DIR']} ${second?.['MUSTER_PORT2']} ${first?.['MUSTER_PORT']}`,
  );
  expect(expand(`$\{port} {print}`, resources, 1)).toBe(`$\{port} {print}`);
  expect([2, 3].map((instances) => findUnknownInstance('{port} {dir@3}', instances))).toEqual([
    '{dir@3}',
    undefined,
  ]);
});

it('keeps a limited tail of the output, without terminal sequences', async () => {
  const [tail, stream] = [new OutputTail(null), new PassThrough()];
  tail.follow(stream, '[1] ');
  stream.end(`${'old\n'.repeat(1_000)}\u001b[31mred\u001b[0m\r\n${'x'.repeat(100_000)}`);
  await new Promise((resolve) => stream.once('close', resolve));
  expect([tail.lines.length, ...tail.lines.slice(-2)]).toEqual([20, '[1] red', `[1] ${'x'.repeat(296)}…`]);
});

it('restores the variables that Electron has removed', () => {
  const env = callerEnvironment({
    MUSTER_CALLER_NODE_OPTIONS: '--trace-warnings',
    MUSTER_CALLER_NODE_EXTRA_CA_CERTS: '',
  });
  expect([env['NODE_OPTIONS'], env['NODE_EXTRA_CA_CERTS']]).toEqual(['--trace-warnings', undefined]);
});

describe('in a POSIX shell', { tags: ['posix'], timeout: 30_000 }, () => {
  it('is ready once every instance has printed the line and passed the command', async () => {
    const { processes, resources } = await openRound(2);
    const readyCommand = {
      command: 'echo {connect}; test {instance} = 1 -o -f {round-dir}/up',
      connect: 'relay:2',
    };
    const script = String.raw`printf 'a \033[1mStarted\033[0m (x) b'; exec sleep 60`;
    const { application, record } = startApplication(processes, script, {
      readyLine: 'Started (x)',
      readyCommand,
    });
    await expect
      .poll(() => [application.starting, application.readyOutput], patiently)
      .toEqual([[2], ['[ready] relay:2']]);
    expect(record.state.readyAtMs).toBeNull();
    await runCommand(processes, {
      name: 'setup',
      command: `touch ${resources.folder}/shared/up`,
      timeoutMs: 10_000,
      signal,
    });
    await expect.poll(() => record.state.readyAtMs, patiently).not.toBeNull();
  });

  it('keeps the folder through a restart, and writes the whole output', async () => {
    const { processes, readLog } = await openRound();
    const script =
      'test -f {dir}/state && { echo second; exec sleep 60; }; touch {dir}/state; seq 100; exit 3';
    const { application, record } = startApplication(processes, script, {
      readyLine: 'second',
      restartOf: () => 'refusedStart',
    });
    await expect.poll(() => application.starting, patiently).toEqual([]);
    expect(record.state.ends).toMatchObject([{ code: 3, restart: 'refusedStart' }]);
    expect(readLog()).toMatch(/^1\n2\n.*100\n.*started again\.\nsecond\n$/s);
  });

  it('fails a probe that does not succeed, with its output', async () => {
    const { processes } = await openRound();
    const { findings, lines } = await runProbe(processes, {
      command: 'echo two leaders; exit 4',
      timeoutMs: 0,
      signal,
    });
    expect([findings.map(({ text }) => String(text)), lines]).toEqual([
      ['The probe failed with code 4.'],
      ['[probe] two leaders'],
    ]);
  });

  it('fails an invariant that has failed once, unless that was during the start', async () => {
    const { processes, readLog } = await openRound();
    const command = 'test -f {dir}/ran && echo held || { touch {dir}/ran; false; }';
    let runs = 0;
    const monitor = new InvariantMonitor(processes, {
      command,
      connect: '',
      signal,
      readOutput: () => [`moment ${runs++}`],
    });
    await expect.poll(readLog, patiently).toContain('held');
    const from = (fromMs: number, ...excused: readonly Interval[]) =>
      monitor.finish({ fromMs, toMs: Number.POSITIVE_INFINITY }, { faultAtMs: null, excused });
    expect((await from(0)).findings[0]?.output).toEqual(['moment 0']);
    expect((await from(0, { fromMs: 0, toMs: Date.now() })).findings).toEqual([]);
    expect(String((await from(0)).findings[0]?.text)).toMatch(
      /^The invariant failed with code 1 .* in 1 of \d+ runs/,
    );
    expect(await from(Date.now())).toEqual({ findings: [], evidence: [], lines: [] });
  });

  it('ends and names a daemon', { tags: ['linux'] }, async () => {
    const { processes } = await openRound();
    const { application } = startApplication(
      processes,
      `(setsid sh -c 'trap "" TERM; echo $$; exec sleep 60' &)`,
      { readyLine: '' },
    );
    await expect.poll(() => application.hasEnded && application.output.lines.length, patiently).toBe(1);
    const [pid] = application.output.lines;
    expect(await processes.stop()).toEqual(['sleep']);
    // An ended process can stay in the table until its new parent collects it.
    expect(existsSync(`/proc/${pid}`) ? readFileSync(`/proc/${pid}/cmdline`, 'utf8') : '').toBe('');
  });
});

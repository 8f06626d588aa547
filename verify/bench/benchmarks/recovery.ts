/** The commands that read data files, on 500,000 znodes, relative to the start of ZooKeeper on one of the copies. */

import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type ApacheServer, prepareApacheEnsemble } from '#client/testing/apache.ts';
import { listDataFiles } from '#zookeeper-files/input/data-files.ts';
import type { Benchmark, BenchmarkContext } from '../benchmark.ts';
import { type Reading, retainedSubject, subjects } from '../metrics.ts';
import { cpuSeconds } from '../usage.ts';
import { generateCopies } from './generated-copies.ts';
import {
  copiesIn,
  serverOptions,
  startTimeoutMs,
  writeGrownCopies,
  writeRetainedCopies,
} from './large-copies.ts';
import { residentBytes } from './resident-memory.ts';
import { runNode } from './run-node.ts';

export const recoveryBenchmarks = [false, true].map((isRetained): Benchmark => {
  const subjectOf = (subject: string) => (isRetained ? retainedSubject(subject) : subject);
  return {
    name: isRetained ? 'recovery-retained' : 'recovery',
    text: subjectOf(subjects.recovery),
    warmUp: false,
    runsMax: (engine) => (engine === 'muster' ? 3 : 0),
    async run(context) {
      const { scope, scale } = context;
      const temporary = join(tmpdir(), `muster-recovery-${process.pid}`);
      scope.add(() => rmSync(temporary, { recursive: true, force: true }));
      const folderOf = (name: string) =>
        join(process.env['MUSTER_BENCH_DATA'] || temporary, `${name}-${scale}`);
      const [grown, retained] = [folderOf('grown'), folderOf('retained')];
      if (!existsSync(grown)) await (scale > 1 ? generateCopies : writeGrownCopies)(grown, scale, scope);
      if (isRetained && !existsSync(retained)) await writeRetainedCopies(retained, grown, scale, scope);
      const readings = await measure(
        copiesIn(isRetained ? retained : grown),
        join(temporary, 'out'),
        context,
      );
      return { readings: readings.map((reading) => ({ ...reading, subject: subjectOf(reading.subject) })) };
    },
  };
});

type Cost = Omit<ReturnType<typeof runNode>, 'stdout'>;

const readingsOf = (subject: string, { durationMs, cpuMs, peakMegabytes }: Cost): Reading[] => [
  { subject, metric: 'duration', value: durationMs },
  { subject, metric: 'cpuTime', value: cpuMs },
  { subject, metric: 'memory', value: peakMegabytes },
];

async function measure(
  copies: readonly string[],
  out: string,
  context: BenchmarkContext,
): Promise<Reading[]> {
  const [first = ''] = copies;
  const start = await measureStart(first, context);
  rmSync(out, { recursive: true, force: true });
  const commands = [
    [subjects.fileRead, ['get', '/parent-1/child-7', '--dir', first], '/parent-1/child-7'],
    [subjects.logSummary, ['log', '--dir', first, '--summary'], 'Matches: '],
    [subjects.verification, ['wal', 'verify', '--dir', first], 'ZooKeeper will start'],
    [subjects.dataDiagnosis, ['diagnose', '--stopped', '--json', ...copies], '"unrecognized":[]'],
    [subjects.recovery, ['recover', '--from', ...copies, '--out', out], 'read it back'],
  ] as const;
  return [
    ...readingsOf(subjects.serverStart, start),
    ...commands.flatMap(([subject, words, expected]): Reading[] => {
      const { stdout, ...cost } = runNode([join(import.meta.dirname, 'muster.js'), ...words]);
      if (!stdout.includes(expected)) throw new Error(`${subject} failed: ${stdout}`);
      return [
        ...readingsOf(subject, cost),
        { subject, metric: 'relativeToStart', value: cost.durationMs / start.durationMs },
        { subject, metric: 'relativeMemory', value: cost.peakMegabytes / start.peakMegabytes },
      ];
    }),
  ];
}

/** A standalone server, so that the time includes no election. */
async function measureStart(copy: string, { scope, scale }: BenchmarkContext): Promise<Cost> {
  const ensemble = await prepareApacheEnsemble({ ...serverOptions(scale), members: 1 });
  scope.add(ensemble.close);
  const server = ensemble.servers[0] as ApacheServer;
  const files = [...listDataFiles(copy, 'snapshot').slice(-1), ...listDataFiles(copy, 'log')];
  mkdirSync(server.dataFolder);
  execFileSync('cp', [...files.map(({ path }) => path), server.dataFolder]);
  execFileSync('sync');
  const startedMs = performance.now();
  await server.start(startTimeoutMs);
  const [durationMs, pid] = [performance.now() - startedMs, Number(server.pid)];
  const cost = { durationMs, cpuMs: cpuSeconds([pid]) * 1_000, peakMegabytes: residentBytes(pid) / 1e6 };
  await ensemble.close();
  return cost;
}

/** Runs `muster export`, `muster rm -r` and `muster set` with their default settings against one Apache ZooKeeper server. */
import { execFile } from 'node:child_process';
import { copyFileSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { promisify } from 'node:util';
import { createPart, createZkClient } from '#client/client.ts';
import { formatFailure } from '#client/failure.ts';
import { startApacheEnsemble, zookeeperJar } from '#client/testing/apache.ts';
import type { Benchmark, BenchmarkContext } from '../benchmark.ts';
import { type Reading, subjects } from '../metrics.ts';
import { cpuSeconds, reportUsage } from '../usage.ts';

const childrenPerParent = 1_000;
const data = Buffer.alloc(100, 'x');
const largeData = Buffer.alloc(4_000, 'x');
const root = '/tree';
const undoFiles = 10_000;
const setPairs = 21;

/** One `getData` and one `getChildren` per znode. Unlike the export, it reads no ACLs and writes no file. */
const kazooWalk = `
import sys, time
from kazoo.client import KazooClient
client = KazooClient(sys.argv[1])
client.start()
def walk(path):
    client.get(path)
    return 1 + sum(walk(path + '/' + name) for name in client.get_children(path))
start = time.monotonic()
count = walk(sys.argv[2])
print(count, (time.monotonic() - start) * 1000)
client.stop()
`;
/** Relative to the bundle in `dist/node`. */
const javaSource = '../../verify/bench/benchmarks/PipelinedWalk.java';

const run = promisify(execFile);
/** The benchmarks start their own server, so they run once per round instead of once per engine. */
const runsMax = (runs: number) => (engine: string) => (engine === 'muster' ? runs : 0);

export const exportBenchmarks: readonly Benchmark[] = [
  {
    name: 'export-speed',
    text: subjects.export,
    warmUp: false,
    runsMax: runsMax(3),
    async run(context) {
      const tree = await startServer(context, 100_000);
      const { signal, folder } = tree;
      await run('javac', ['-cp', zookeeperJar, '-d', folder, join(import.meta.dirname, javaSource)], {
        signal,
      });
      // The first runs let the server's JIT compiler warm up for both clients.
      await exportTree(tree);
      await walkWithJava(tree);
      const exported = await exportTree(tree);
      const walked = await walkWithJava(tree);
      const { durationMs } = exported;
      const { stdout } = await run('/usr/bin/python3', ['-c', kazooWalk, tree.connect, root], { signal });
      const [count, kazooMs = Number.NaN] = stdout.split(' ').map(Number);
      if (count !== tree.znodes) throw new Error(`kazoo read ${count} of ${tree.znodes} znodes`);
      return {
        readings: [
          ...readingsOf(subjects.export, exported),
          ...readingsOf(subjects.javaWalk, walked),
          { subject: subjects.export, metric: 'relativeTime', value: durationMs / walked.durationMs },
          { subject: subjects.kazooWalk, metric: 'duration', value: kazooMs },
          { subject: subjects.export, metric: 'speedup', value: kazooMs / durationMs },
        ],
      };
    },
  },
  {
    name: 'export-memory',
    text: subjects.largeExport,
    warmUp: false,
    runsMax: runsMax(1),
    async run(context) {
      const { durationMs, peakMegabytes } = await exportTree(await startServer(context, 1_000_000));
      return {
        readings: [
          { subject: subjects.largeExport, metric: 'duration', value: durationMs },
          { subject: subjects.largeExport, metric: 'memory', value: peakMegabytes },
        ],
      };
    },
  },
  {
    name: 'undo',
    text: subjects.undo,
    warmUp: false,
    runsMax: runsMax(3),
    async run(context) {
      const tree = await startServer(context, 100_000);
      // The run with the undo file is first, so that the server's warm-up counts against it.
      const saved = await deleteTree(tree, []);
      await createTree(tree, data);
      const unsaved = await deleteTree(tree, ['--no-undo']);
      await createTree(tree, largeData);
      const large = await deleteTree(tree, []);
      const runs = [
        [subjects.undo, saved],
        [subjects.withoutUndo, unsaved],
        [subjects.largeUndo, large],
      ] as const;
      return {
        readings: [
          ...runs.flatMap(([subject, { durationMs, peakMegabytes }]): Reading[] => [
            { subject, metric: 'duration', value: durationMs },
            { subject, metric: 'memory', value: peakMegabytes },
          ]),
          {
            subject: subjects.undo,
            metric: 'relativeToNoUndo',
            value: saved.durationMs / unsaved.durationMs,
          },
          {
            subject: subjects.largeUndo,
            metric: 'relativeToSmallValues',
            value: large.peakMegabytes / saved.peakMegabytes,
          },
        ],
      };
    },
  },
  {
    name: 'set-undo',
    text: subjects.setUndo,
    warmUp: false,
    runsMax: runsMax(3),
    async run(context) {
      const tree = await startServer(context, childrenPerParent);
      const set = async (...options: readonly string[]) =>
        (await runMuster(tree, ['set', root, 'on', '--allow-writes', tree.connect, ...options])).durationMs;
      await set();
      const folder = join(tree.folder, 'undo');
      const [name = ''] = readdirSync(folder);
      for (let index = 1; index < undoFiles; index += 1) {
        const id = `20260101-000000-${index.toString(16).padStart(4, '0')}`;
        copyFileSync(join(folder, name), join(folder, id + name.slice(id.length)));
      }
      // The two commands alternate, so that a change in the machine's load affects both.
      let [savedMs, unsavedMs] = [0, 0];
      for (let pair = 0; pair < setPairs; pair += 1) {
        savedMs += await set();
        unsavedMs += await set('--no-undo');
      }
      if (readdirSync(folder).length !== undoFiles + setPairs)
        throw new Error('the number of undo files is wrong');
      return {
        readings: [
          { subject: subjects.setUndo, metric: 'duration', value: savedMs / setPairs },
          { subject: subjects.setWithoutUndo, metric: 'duration', value: unsavedMs / setPairs },
          { subject: subjects.setUndo, metric: 'relativeToNoUndo', value: savedMs / unsavedMs },
        ],
      };
    },
  },
];

interface ServedTree {
  readonly connect: string;
  readonly pids: readonly number[];
  readonly znodes: number;
  readonly folder: string;
  /** Aborts when the benchmark ends or is interrupted. */
  readonly signal: AbortSignal;
}

async function startServer({ scope, scale }: BenchmarkContext, fullSize: number): Promise<ServedTree> {
  const apache = await startApacheEnsemble({
    members: 1,
    tickMs: 2_000,
    isBenchmark: true,
    heapMegabytes: 2_048,
    configuration: ['snapCount=10000000'],
  });
  scope.add(() => apache.close());
  const folder = mkdtempSync(join(tmpdir(), 'muster-export-'));
  scope.add(() => rmSync(folder, { recursive: true, force: true }));
  const abort = new AbortController();
  scope.add(() => abort.abort());
  const pids = apache.servers.flatMap(({ pid }) => pid ?? []);
  const znodes = Math.ceil((fullSize * scale) / childrenPerParent) * childrenPerParent + 1;
  const tree = { connect: apache.connect, pids, znodes, folder, signal: abort.signal };
  await createTree(tree, data);
  return tree;
}

async function createTree({ connect, znodes }: ServedTree, value: Buffer): Promise<void> {
  const client = createZkClient({ servers: connect, sessionTimeoutMs: 40_000, requestTimeoutMs: 60_000 });
  const perRequest = Math.floor(500_000 / (value.length + 100));
  try {
    for (let index = 0; index < (znodes - 1) / childrenPerParent; index += 1) {
      const parent = `${root}/parent-${index}`;
      const children = Array.from(
        { length: childrenPerParent - 1 },
        (_, child) => `${parent}/child-${child}`,
      );
      const paths = [...(index === 0 ? [root] : []), parent, ...children];
      while (paths.length > 0) {
        const created = await client.multi(
          paths.splice(0, perRequest).map((path) => createPart({ path, data: value })),
        );
        if (!created.ok) throw new Error(String(formatFailure(created.error)));
      }
    }
  } finally {
    await client.close();
  }
}

interface Times {
  readonly durationMs: number;
  /** User and system time. */
  readonly clientMs: number;
  readonly serverMs: number;
}

function readingsOf(subject: string, { durationMs, clientMs, serverMs }: Times): readonly Reading[] {
  return [
    { subject, metric: 'duration', value: durationMs },
    { subject, metric: 'clientTime', value: clientMs },
    { subject, metric: 'serverTime', value: serverMs },
  ];
}

async function exportTree(tree: ServedTree) {
  const file = join(tree.folder, 'tree.jsonl');
  const { output, ...usage } = await runMuster(tree, ['export', root, file, '--replace']);
  if (output.znodes !== tree.znodes) throw new Error(`the export is incomplete: ${JSON.stringify(output)}`);
  return usage;
}

/** Measures the command that deletes, and not its preview. */
async function deleteTree(tree: ServedTree, options: readonly string[]) {
  const { id } = (await runMuster(tree, ['rm', '-r', root])).output;
  const confirmed = ['rm', '-r', root, '--allow-writes', tree.connect, '--confirm', id];
  const { output, ...usage } = await runMuster(tree, [...confirmed, ...options]);
  if (output.deleted !== tree.znodes || 'undo' in output === options.includes('--no-undo'))
    throw new Error(`the deletion or its undo file is incomplete: ${JSON.stringify(output)}`);
  return usage;
}

async function runMuster(tree: ServedTree, words: readonly string[]) {
  const command = [...words, '--connection', tree.connect, '--json'];
  const args = ['--import', reportUsage, join(import.meta.dirname, 'muster.js'), ...command];
  const { stdout, stderr, ...times } = await runClient(tree, process.execPath, args);
  const { maxRSS, userCPUTime, systemCPUTime }: NodeJS.ResourceUsage = JSON.parse(
    stderr.trim().split('\n').at(-1) ?? '',
  );
  const usage = { clientMs: (userCPUTime + systemCPUTime) / 1e3, peakMegabytes: (maxRSS * 1_024) / 1e6 };
  return { output: JSON.parse(stdout), ...times, ...usage };
}

async function walkWithJava(tree: ServedTree): Promise<Times> {
  const { connect, znodes, folder } = tree;
  const args = ['-cp', `${folder}${delimiter}${zookeeperJar}`, 'PipelinedWalk', connect, root];
  const { stdout, durationMs, serverMs } = await runClient(tree, 'java', args);
  const [count, clientMs = Number.NaN] = stdout.split(' ').map(Number);
  if (count !== znodes) throw new Error(`the Java client read ${count} of ${znodes} znodes`);
  return { durationMs, clientMs, serverMs };
}

/** Measures the whole process, including its startup. */
async function runClient({ pids, folder, signal }: ServedTree, program: string, args: readonly string[]) {
  const before = { atMs: performance.now(), serverSeconds: cpuSeconds(pids) };
  const { stdout, stderr } = await run(program, args, {
    env: { ...process.env, MUSTER_HOME: folder },
    signal,
  });
  const durationMs = performance.now() - before.atMs;
  return { stdout, stderr, durationMs, serverMs: (cpuSeconds(pids) - before.serverSeconds) * 1e3 };
}

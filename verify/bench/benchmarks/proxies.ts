/**
 * The latency that the ZooKeeper engine's proxies add to a write. Two ensembles are measured alternately: one as
 * `muster up` runs it, and one whose servers and clients connect to the servers' own ports.
 */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Supervisor } from '#app/supervisor.ts';
import { parseProperties } from '#base/properties.ts';
import { Scope } from '#base/scope.ts';
import type { Benchmark, BenchmarkContext } from '../benchmark.ts';
import type { Ensemble } from '../engine.ts';
import { type Reading, subjects } from '../metrics.ts';
import { ensembleOf, startSupervisor } from '../muster-engine.ts';
import { median } from '../samples.ts';
import { createLoadTree } from './load-tree.ts';

/** The first round of each ensemble is a warm-up. */
const rounds = 6;
const writesPerRound = 1_000;

export const proxyBenchmark: Benchmark = {
  name: 'proxies',
  text: 'ZooKeeper with and without proxies',
  warmUp: false,
  runsMax: (engine) => (engine === 'muster' ? Number.POSITIVE_INFINITY : 0),
  run: async (context) => {
    const scope = new Scope();
    context.scope.add(() => scope.close());
    try {
      const proxied = ensembleOf(await start(scope));
      const direct = await bypassProxies(await start(scope));
      const readings: Reading[] = [];
      for (const role of ['leader', 'follower'] as const) {
        const [withProxies = 0, without = 0] = await measure(context, [proxied, direct], role);
        readings.push(
          { subject: `set at a ZooKeeper ${role}, direct`, metric: 'p50', value: without },
          { subject: `set at a ZooKeeper ${role}, through proxies`, metric: 'p50', value: withProxies },
          { subject: subjects[`${role}Proxies`], metric: 'p50', value: withProxies - without },
        );
      }
      return { readings };
    } finally {
      await scope.close();
    }
  },
};

async function start(scope: Scope): Promise<Supervisor> {
  const folder = mkdtempSync(join(tmpdir(), 'muster-bench-'));
  scope.add(() => rmSync(folder, { recursive: true, force: true }));
  const memberModule = fileURLToPath(new URL('./member.js', import.meta.url));
  const supervisor = await startSupervisor(folder, { memberModule, engine: 'zookeeper', settings: {} });
  scope.add(() => supervisor.close());
  await ensembleOf(supervisor).untilHealthy();
  return supervisor;
}

/** Each server's own line in its `zoo.cfg` has its real ports. */
async function bypassProxies(supervisor: Supervisor): Promise<Ensemble> {
  const ensemble = ensembleOf(supervisor);
  const fileOf = (id: number) => join(supervisor.dataFolder, `members/${id}/conf/zoo.cfg`);
  const property = (id: number, name: string) => parseProperties(readFileSync(fileOf(id), 'utf8')).get(name);
  await Promise.all(ensemble.members.map((id) => ensemble.inject('kill', id)));
  for (const id of ensemble.members) {
    const text = readFileSync(fileOf(id), 'utf8');
    writeFileSync(
      fileOf(id),
      text.replace(
        /^(server\.(\d+))=.*$/gm,
        (_line, name, peer) => `${name}=${property(Number(peer), name)}`,
      ),
    );
  }
  await Promise.all(ensemble.members.map((id) => ensemble.heal('kill', id)));
  await ensemble.untilHealthy();
  return { ...ensemble, port: (id) => Number(property(id, 'clientPort')) };
}

/** Returns each ensemble's median latency of sequential 100-byte writes. */
async function measure(
  { generator, scale }: BenchmarkContext,
  ensembles: readonly Ensemble[],
  role: 'leader' | 'follower',
): Promise<readonly number[]> {
  const trials = [];
  for (const ensemble of ensembles) {
    const leader = await ensemble.leader();
    const member = ensemble.members.find((id) => (id === leader) === (role === 'leader')) ?? leader;
    trials.push({
      ports: [ensemble.port(member)],
      folder: await createLoadTree(ensemble, 1),
      samples: [] as number[],
    });
  }
  const plan = {
    kind: 'requests',
    operation: 'set',
    sessions: 1,
    inFlightPerSession: 1,
    valueBytes: 100,
    keys: 1,
  } as const;
  for (let round = 0; round < rounds; round += 1) {
    for (const { ports, folder, samples } of round % 2 === 0 ? trials : trials.toReversed()) {
      const { p50Ms } = await generator.run({
        ...plan,
        ports,
        folder,
        requests: Math.ceil(writesPerRound * scale),
      });
      if (round > 0) samples.push(p50Ms);
    }
  }
  return trials.map(({ samples }) => median(samples));
}

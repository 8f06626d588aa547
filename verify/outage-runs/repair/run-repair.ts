/** Breaks an ensemble, lets the operator repair it, and reads every write from every server. Runs inside the sandbox. */

import { cpSync, lstatSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Release } from '../releases.ts';
import type { RepairCase, RepairResult } from './cases.ts';
import { CommandOperator } from './command-operator.ts';
import { Hosts, workFolder } from './hosts.ts';
import { gatherEvidence, Operator } from './operator.ts';

/** The operator follows the printed plan, runs `muster recover`, or also kills that command once in each phase. */
export const repairModes = ['plan', 'command', 'killed'] as const;
export type RepairMode = (typeof repairModes)[number];

type Held = ReadonlyMap<string, readonly string[]>;

/** By path: the newest value that a file or a running server holds, and any later ones. A change is of use only with its znode. */
async function recoverable(hosts: Hosts): Promise<Held> {
  const { inLogs, inSnapshots: inTrees } = hosts.storedValues();
  for (const value of hosts.backedUp) inTrees.add(value);
  // Reading opens a session, whose transactions would change the other cases.
  for (const id of hosts.dependsOnMemory ? await hosts.serving() : [])
    for (const value of (await hosts.read(id)).values()) inTrees.add(value);
  return new Map(
    [...hosts.acknowledged].flatMap(([path, values]) => {
      const exists = inLogs.has(values[0] ?? '') || values.some((value) => inTrees.has(value));
      const newest = values.findLastIndex((value) => inLogs.has(value) || inTrees.has(value));
      return exists ? [[path, values.slice(newest)]] : [];
    }),
  );
}

/** Compares every serving server with `held`. With null, it looks only for values that no client wrote. */
export async function readBack(hosts: Hosts, held: Held | null): Promise<RepairResult | null> {
  const acknowledged = new Set([...hosts.acknowledged.values()].flat());
  const isUnknown = (value: string) => hosts.attempted.has(value) && !acknowledged.has(value);
  for (const id of await hosts.serving()) {
    const values = await hosts.read(id);
    const corrupt = [...values].filter(
      ([path, value]) => !hosts.acknowledged.get(path)?.includes(value) && !isUnknown(value),
    );
    if (corrupt.length > 0) return { outcome: 'corrupt', detail: `Server ${id} serves ${corrupt[0]}` };
    const changed = await hosts.pipeline.read(id);
    if (changed !== null) return { outcome: 'lost', detail: changed };
    if (held === null) continue;
    const lost = [...held].filter(
      ([path, accepted]) => !accepted.includes(values.get(path) ?? '') && !isUnknown(values.get(path) ?? ''),
    );
    if (lost.length > 0)
      return { outcome: 'lost', detail: `Server ${id} lacks ${lost.length} writes, such as ${lost[0]?.[0]}` };
    const returned = [...hosts.deleted].filter((path) => values.has(path));
    if (returned.length > 0)
      return { outcome: 'lost', detail: `Server ${id} serves the deleted ${returned.join(', ')}` };
  }
  return null;
}

/** Finds a repair that serves the right tree, but has not stored it where it belongs. */
async function checkDisks(hosts: Hosts, held: Held, ids: readonly number[]): Promise<RepairResult | null> {
  const replaced = [...hosts.links].find((link) => !lstatSync(link).isSymbolicLink());
  if (replaced !== undefined) return { outcome: 'stuck', detail: `${replaced} is no longer a link.` };
  if (!hosts.dependsOnMemory) return null;
  await hosts.kill(...ids);
  await hosts.form(...ids);
  const failure = await readBack(hosts, held);
  return failure && { ...failure, detail: `${failure.detail}, after a restart of all servers` };
}

/** Returns a function that tells whether there has been an election since, as after any loss of the quorum. */
async function watchQuorum({ zk }: Hosts): Promise<() => Promise<boolean>> {
  // A leader that was paused reports its role until it notices the election.
  const epoch = async () => {
    const reports = (await Promise.all(zk.ids.map((id) => zk.srvr(id)))).join();
    return Math.max(
      0,
      ...[...reports.matchAll(/Zxid: (0x\w+)\w{8}\s+Mode: leader/g)].map(([, it]) => Number(it)),
    );
  };
  const before = await epoch();
  if (before === 0) throw new Error('The case has no quorum that could keep serving');
  return async () => (await epoch()) !== before;
}

async function judge(
  hosts: Hosts,
  repair: RepairCase,
  before: Held,
  mode: RepairMode,
): Promise<RepairResult> {
  const earlier = new Set(hosts.attempted);
  const operator =
    mode === 'plan' ? new Operator(hosts, repair) : new CommandOperator(hosts, repair, mode === 'killed');
  const endWatch = repair.keepsServing ? await watchQuorum(hosts) : undefined;
  const { kind, reason } = await operator.repair();
  if (await endWatch?.()) return { outcome: 'stuck', detail: 'The repair has interrupted the quorum.' };
  if (repair.judgeVerdict !== undefined)
    return kind === 'done'
      ? repair.judgeVerdict(hosts, reason, operator.byHand.includes('confirmed'))
      : { outcome: 'stuck', detail: reason };
  const held = new Map(before);
  // A write during the repair replaces every earlier value.
  for (const [path, values] of hosts.acknowledged)
    if (!earlier.has(values.at(-1) ?? '')) held.set(path, values.slice(-1));
  const failure = await readBack(hosts, kind === 'done' ? held : null);
  if (failure !== null) return failure;
  const reachable = hosts.zk.ids.filter((id) => !hosts.isOff(id));
  const required = repair.isSeeded ? hosts.zk.ids : reachable;
  if (kind === 'done' && (await hosts.serving()).length === required.length) {
    if (repair.incident !== undefined && !operator.hadIncident && !repair.isSeeded)
      return {
        outcome: 'stuck',
        detail: `No plan had the step ${repair.incident[0]}, which this case tests.`,
      };
    const detail = [`${held.size} znodes`, `repairs: ${operator.repairs}`, ...new Set(operator.byHand)].join(
      ', ',
    );
    return (await checkDisks(hosts, held, required)) ?? { outcome: 'service', detail };
  }
  const left = await recoverable(hosts);
  const gone = [...held].filter(([path, accepted]) => !accepted.includes(left.get(path)?.[0] ?? ''));
  if (gone.length > 0) return { outcome: 'lost', detail: `${gone.length} writes are on no disk. ${reason}` };
  return { outcome: kind === 'blocked' && repair.isSeeded ? 'stopped' : 'stuck', detail: reason };
}

/** Saves the operator's folder, with the evidence, a transcript and `result.json`, as `output/NAME`. */
export async function runRepair(
  repair: RepairCase,
  release: Release,
  output: string,
  mode: RepairMode,
): Promise<void> {
  const folder = join(output, repair.name);
  rmSync(folder, { recursive: true, force: true });
  const hosts = new Hosts(release, repair);
  const { ids } = hosts.zk;
  try {
    await repair.configure?.(hosts.zk);
    await hosts.form(...ids);
    await hosts.write(1, 60);
    if (hosts.acknowledged.size === 0) throw new Error('The new ensemble acknowledged no write');
    await repair.breakServers(hosts);
    const held = await recoverable(hosts);
    if (mode === 'plan') await gatherEvidence(hosts, repair.evidence ?? 'files', repair.from ?? ids);
    const result = await judge(hosts, repair, held, mode);
    writeFileSync(
      join(workFolder, 'result.json'),
      `${JSON.stringify({ ...result, case: repair.description })}\n`,
    );
  } finally {
    for (const id of ids) writeFileSync(join(workFolder, `last-${id}.log`), hosts.log(id));
    cpSync(workFolder, folder, { recursive: true });
  }
}

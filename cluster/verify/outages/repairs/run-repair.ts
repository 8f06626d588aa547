/** Breaks an ensemble, lets the operator repair it, and reads every write from every server. Runs inside the sandbox. */
import { cpSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Release } from '../releases.ts';
import type { RepairCase } from './cases.ts';
import { Hosts, workFolder } from './hosts.ts';
import { gatherEvidence, Operator } from './operator.ts';

export interface RepairResult {
  /** `stopped`: a plan gave a reason. `stuck`: the steps failed or did not end, or a server stayed down unnoticed. */
  readonly outcome: 'service' | 'stopped' | 'stuck' | 'lost' | 'corrupt';
  readonly detail: string;
}

/** By path: the newest value that the files hold, and any later ones. A change is of use only with its znode. */
function recoverable(hosts: Hosts): Map<string, readonly string[]> {
  const { inLogs, inSnapshots } = hosts.storedValues();
  return new Map(
    [...hosts.acknowledged].flatMap(([path, values]) => {
      const exists = inLogs.has(values[0] ?? '') || values.some((value) => inSnapshots.has(value));
      const newest = values.findLastIndex((value) => inLogs.has(value) || inSnapshots.has(value));
      return exists ? [[path, values.slice(newest)]] : [];
    }),
  );
}

async function judge(hosts: Hosts, held: ReturnType<typeof recoverable>): Promise<RepairResult> {
  const operator = new Operator(hosts);
  const { kind, reason } = await operator.repair();
  const serving = await hosts.serving();
  const acknowledged = new Set([...hosts.acknowledged.values()].flat());
  const isUnknown = (value: string) => hosts.attempted.has(value) && !acknowledged.has(value);
  for (const id of serving) {
    const values = await hosts.read(id);
    const corrupt = [...values].filter(
      ([path, value]) => !hosts.acknowledged.get(path)?.includes(value) && !isUnknown(value),
    );
    if (corrupt.length > 0) return { outcome: 'corrupt', detail: `Server ${id} serves ${corrupt[0]}` };
    const lost = [...held].filter(
      ([path, accepted]) => !accepted.includes(values.get(path) ?? '') && !isUnknown(values.get(path) ?? ''),
    );
    if (kind === 'done' && lost.length > 0)
      return { outcome: 'lost', detail: `Server ${id} lacks ${lost.length} writes, such as ${lost[0]?.[0]}` };
  }
  if (kind === 'done' && serving.length === hosts.zk.ids.length)
    return {
      outcome: 'service',
      detail: [`${held.size} znodes`, `repairs: ${operator.repairs}`, ...new Set(operator.byHand)].join(', '),
    };
  const left = recoverable(hosts);
  const gone = [...held].filter(([path, accepted]) => !accepted.includes(left.get(path)?.[0] ?? ''));
  if (gone.length > 0) return { outcome: 'lost', detail: `${gone.length} writes are on no disk. ${reason}` };
  return { outcome: kind === 'blocked' ? 'stopped' : 'stuck', detail: reason };
}

/** Saves the operator's folder, with the evidence, a transcript and `result.json`, as `output/NAME`. */
export async function runRepair(repair: RepairCase, release: Release, output: string): Promise<void> {
  const folder = join(output, repair.name);
  rmSync(folder, { recursive: true, force: true });
  const hosts = new Hosts(release, repair);
  const { ids } = hosts.zk;
  try {
    await hosts.form(...ids);
    await hosts.write(1, 60);
    if (hosts.acknowledged.size === 0) throw new Error('The new ensemble acknowledged no write');
    await repair.breakServers(hosts);
    await gatherEvidence(hosts, repair.evidence ?? 'files', repair.from ?? ids);
    const result = await judge(hosts, recoverable(hosts));
    writeFileSync(
      join(workFolder, 'result.json'),
      `${JSON.stringify({ ...result, case: repair.description })}\n`,
    );
  } finally {
    for (const id of ids) writeFileSync(join(workFolder, `last-${id}.log`), hosts.log(id));
    cpSync(workFolder, folder, { recursive: true });
  }
}

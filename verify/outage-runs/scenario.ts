/** What a scenario declares, and how one runs inside the sandbox. */
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Ensemble } from './ensemble.ts';
import { isAtLeast, type Release } from './releases.ts';

export type Step = (zk: Ensemble) => unknown;

export interface Scenario {
  /** `CAUSE` or `CAUSE-variant`. */
  readonly name: string;
  /** The number of servers; 3 by default. One server runs standalone. */
  readonly size?: number;
  /** The first version to which the scenario applies, and the first to which it no longer does. */
  readonly since?: string;
  readonly before?: string;
  readonly steps: readonly Step[];
  /** A log must match this after the steps, as proof that they had their effect. */
  readonly shows: RegExp;
  /** The id that the doctor should report, if it is not the target's. Null if no single server is at fault. */
  readonly member?: number | null;
  /** Produces a second case, in which the cause is resolved and the logs still show it. */
  readonly repair?: readonly Step[];
}

/** How long the consequences of a fault or a repair are logged before the files are collected. */
const settleMs = 2000;

export const appliesTo = ({ since = '0', before = '99' }: Scenario, release: Release): boolean =>
  isAtLeast(release, since) && !isAtLeast(release, before);

/** Writes `NAME-RELEASE/` and `NAME-RELEASE.json` to `output`. A failed run leaves its files in `output/failed`. */
export async function runScenario(scenario: Scenario, release: Release, output: string): Promise<void> {
  const { name, size = 3, steps, shows, repair } = scenario;
  const cause = name.replace(/-.*/, '');
  // The target varies, so that a fixed answer is not right for every case.
  const zk = new Ensemble(release, size, (name.length % size) + 1);
  const collect = async (folder: string) => {
    rmSync(folder, { recursive: true, force: true });
    await zk.collect(folder);
  };
  const save = async (caseName: string, state: 'active' | 'resolved') => {
    await sleep(settleMs);
    const folder = join(output, `${caseName}-${release.name}`);
    await collect(folder);
    const { member = cause === 'none' || size === 1 ? null : zk.target } = scenario;
    writeFileSync(`${folder}.json`, `${JSON.stringify({ cause, state, member })}\n`);
  };
  try {
    for (const step of steps) await step(zk);
    await zk.untilLogged(shows);
    await save(name, 'active');
    if (repair === undefined) return;
    for (const step of repair) await step(zk);
    await zk.untilServing();
    for (const id of zk.ids) await zk.write(id, { count: 2 });
    await save(`${name}-resolved`, 'resolved');
  } catch (error) {
    await collect(join(output, 'failed', `${name}-${release.name}`));
    throw error;
  }
}

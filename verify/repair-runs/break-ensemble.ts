/** Applies one generated failure to a running ensemble. */

import {
  existsSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { MemberView } from '#api/ensemble/ensemble.ts';
import { unreachable } from '#base/assert.ts';
import type { SeededRandom } from '#base/seeded-random.ts';
import type { ConsoleClient } from '#control/console-server/console-client.ts';
import { deliverSignal } from '#control/supervisor/process-identity.ts';
import { resolveTarget } from '#engine/fault-injection/targets.ts';
import type { Breakage } from './scenario.ts';
import type { Witnesses } from './witnesses.ts';

/** Returns what was done. An earlier failure can make a later one impossible, which is reported as a refusal. */
export async function breakEnsemble(
  client: ConsoleClient,
  {
    breakage,
    random,
    witnesses,
  }: {
    readonly breakage: Breakage;
    readonly random: SeededRandom;
    readonly witnesses: Pick<Witnesses, 'freeze'>;
  },
): Promise<{ readonly isApplied: boolean; readonly what: string }> {
  const read = await client.command('ensemble.read', {});
  if (!read.ok) throw new Error(String(read.error.what));
  const { members, leader } = read.value;
  const ids = members.map(({ id }) => id);
  const running = members.filter(({ process }) => process.kind === 'up').map(({ id }) => id);
  const chosen = resolveTarget(breakage.target, { members: ids, voters: ids, running, leader }, random);
  const targets = chosen.ok ? chosen.value : [random.pick(ids)];
  const what = `${JSON.stringify(breakage)} on ${targets}`;
  if (breakage.kind === 'freezeClients') {
    await witnesses.freeze(breakage.durationMs);
    return { isApplied: true, what };
  }
  if (breakage.kind === 'links') {
    const others = ids.filter((id) => !targets.includes(id));
    const outgoing = targets.flatMap((from) =>
      others.filter((_, index) => index === 0 || random.chance(breakage.share)).map((to) => ({ from, to })),
    );
    const links = [
      ...outgoing,
      ...(breakage.isOneWay ? [] : outgoing.map(({ from, to }) => ({ from: to, to: from }))),
    ];
    const cut = await client.command('fault.cutLinks', { links });
    return {
      isApplied: cut.ok,
      what: cut.ok ? `${what}: ${JSON.stringify(links)}` : `${what} was refused: ${cut.error.what}`,
    };
  }
  if (breakage.kind === 'fault') {
    const { fault } = breakage;
    const target =
      fault.kind === 'startRemovedMember'
        ? 'all'
        : fault.kind === 'client'
          ? breakage.target
          : targets.join();
    const request = {
      fault,
      target,
      durationMs: null,
      probability: 1,
      seed: String(random.below(1_000_000)),
    };
    const injected = await client.command('fault.inject', request);
    return {
      isApplied: injected.ok,
      what: injected.ok ? what : `${what} was refused: ${injected.error.what}`,
    };
  }
  const affected = members.filter(({ id }) => targets.includes(id));
  const signal = breakage.kind === 'signal' ? breakage.signal : breakage.isKilled ? 'SIGKILL' : null;
  for (const { process } of affected)
    if (signal !== null && 'pid' in process) deliverSignal(process.pid, signal);
  if (breakage.kind === 'signal') return { isApplied: true, what };
  await sleep(200);
  const files = affected.map((member) => damageFiles(member, { damage: breakage.damage, random }));
  return { isApplied: true, what: `${what}: ${files}` };
}

function damageFiles(
  { dataFolder }: MemberView,
  {
    damage,
    random,
  }: { readonly damage: Extract<Breakage, { kind: 'files' }>['damage']; readonly random: SeededRandom },
): string {
  const names = existsSync(dataFolder)
    ? readdirSync(dataFolder, { recursive: true, encoding: 'utf8' }).sort()
    : [];
  const files = names.filter((name) => statSync(join(dataFolder, name), { throwIfNoEntry: false })?.isFile());
  if (files.length === 0) return 'no files';
  const name = random.pick(files);
  const file = join(dataFolder, name);
  // The end of a preallocated file is zeros, which nothing reads.
  const usedBytes = () => readFileSync(file).findLastIndex((byte) => byte !== 0) + 1;
  switch (damage) {
    case 'deleteDirectory':
      rmSync(dataFolder, { recursive: true, force: true, maxRetries: 3 });
      return 'all';
    case 'emptyDirectory':
      for (const entry of readdirSync(dataFolder))
        rmSync(join(dataFolder, entry), { recursive: true, maxRetries: 3 });
      return 'all';
    case 'deleteFile':
      rmSync(file);
      return name;
    case 'overwriteFile': {
      const offset = random.below(Math.max(1, usedBytes()));
      const content = readFileSync(file);
      writeFileSync(file, content.fill('x', offset, Math.min(content.length, offset + 16)), { flag: 'r+' });
      return name;
    }
    case 'truncateFile':
      truncateSync(file, random.below(Math.max(1, usedBytes())));
      return name;
    default:
      return unreachable(damage);
  }
}

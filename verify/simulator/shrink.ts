/**
 * Minimizes a failing run by reducing ticks, fault kinds and clients while the same checker still fails. Each
 * attempt is a full run, so the caller decides when to stop.
 */
import { defaultEngine } from '#api/engine/engines.ts';
import { type FaultKind, faultKinds } from './fault-kinds.ts';
import type { RunFailure, RunOutcome } from './outcome.ts';
import type { RunRequest } from './request.ts';

const tickMs = 10;

export async function shrink(
  failure: RunFailure,
  options: {
    readonly run: (request: RunRequest) => Promise<RunOutcome>;
    readonly enough: () => boolean;
  },
): Promise<RunFailure> {
  let smallest = failure;
  const attempt = async (change: Partial<RunRequest>): Promise<boolean> => {
    if (options.enough()) return false;
    const outcome = await options.run({ ...smallest.request, ...change });
    if (outcome.kind === 'passed' || outcome.failure.checker !== failure.checker) return false;
    smallest = outcome.failure;
    return true;
  };
  await shrinkTicks(failure, (ticks) => attempt({ ticks }));
  for (const kind of faultKinds) {
    if (smallest.faults[kind] > 0) await attempt({ without: [...smallest.request.without, kind] });
  }
  for (const clientsMax of [1, 2, 3]) if (await attempt({ clientsMax })) break;
  await shrinkTicks(smallest, (ticks) => attempt({ ticks }));
  return smallest;
}

/** Stops just after the failure. If the run fails only after healing, halves it repeatedly instead. */
async function shrinkTicks(
  { request, virtualMs }: RunFailure,
  attempt: (ticks: number) => Promise<boolean>,
): Promise<void> {
  const failedAt = Math.ceil(virtualMs / tickMs) + 1;
  if (failedAt < request.ticks) {
    await attempt(failedAt);
    return;
  }
  let ticks = Math.floor(request.ticks / 2);
  while (ticks > 0 && (await attempt(ticks))) ticks = Math.floor(ticks / 2);
}

export function replayArguments({ engine, seed, ticks, without, clientsMax }: RunRequest): string {
  const engineOption = engine === defaultEngine ? '' : `--engine ${engine} `;
  const exclusions: string = without.length === 0 ? '' : ` --without ${without.join(',')}`;
  const clients = clientsMax === null ? '' : ` --clients ${clientsMax}`;
  return `${engineOption}--seed ${seed} --ticks ${ticks}${exclusions}${clients}`;
}

/** Parses a list such as `crash,pause`. Returns null if a name is unknown. */
export function parseFaultKinds(text: string): readonly FaultKind[] | null {
  const names = text.split(',').filter((name) => name !== '');
  return names.every((name) => faultKinds.includes(name as FaultKind)) ? (names as FaultKind[]) : null;
}

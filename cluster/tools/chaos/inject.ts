/** Injects faults through the ensemble's fault service, which can undo them. */
import { type Fault, faultRequest } from '../../api/faults.ts';
import type { SeededRandom } from '../../base/seeded-random.ts';
import type { Arena, Strike } from './arena.ts';

/** What is left out of a fault has its default. */
export type Wanted = { readonly kind: Fault['kind'] } & Readonly<Record<string, unknown>>;

/** A strike that injects a fault, and heals it in the end; at the victims, unless it names another target. */
export function injected(
  wanted: (random: SeededRandom) => Wanted,
  target: string | null = null,
): (arena: Arena, strike: Strike) => Promise<() => Promise<void>> {
  return async (arena, { victims, random }) => {
    const id = await inject(arena, { fault: wanted(random), target: target ?? victims.join(',') });
    return async () => {
      if (id !== null) await heal(arena, id);
    };
  };
}

/** The fault's id; null when it could not be injected, which is a finding. */
export async function inject(
  arena: Arena,
  wanted: { readonly fault: Wanted; readonly target: string },
): Promise<string | null> {
  const struck = await arena.supervisor.faults.inject(faultRequest.parse(wanted));
  if (struck.ok) return struck.value.id;
  arena.complain(`${wanted.fault.kind} at ${wanted.target}: ${struck.error.what} ${struck.error.meaning}`);
  return null;
}

/** Null: everything. What resists is a finding. */
export async function heal(arena: Arena, id: string | null): Promise<void> {
  const healed = await arena.supervisor.faults.heal(id);
  if (!healed.ok) arena.complain(`heal: ${healed.error.what}`);
  else for (const { id: fault, reason } of healed.value.stuck) arena.complain(`${fault} is stuck: ${reason}`);
}

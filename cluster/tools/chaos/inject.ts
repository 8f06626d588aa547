/** Injects faults through the ensemble's fault service, which can undo them. */
import { type Fault, faultRequest } from '../../api/faults.ts';
import type { SeededRandom } from '../../base/seeded-random.ts';
import type { Arena, Strike } from './arena.ts';

/** Omitted parameters take their defaults. */
export type Wanted = { readonly kind: Fault['kind'] } & Readonly<Record<string, unknown>>;

/** `target` overrides the selected victims. */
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

/** Returns the fault's id. On failure, reports a problem and returns null. */
export async function inject(
  arena: Arena,
  wanted: { readonly fault: Wanted; readonly target: string },
): Promise<string | null> {
  const struck = await arena.supervisor.faults.inject(faultRequest.parse(wanted));
  if (struck.ok) return struck.value.id;
  arena.complain(`${wanted.fault.kind} at ${wanted.target}: ${struck.error.what} ${struck.error.meaning}`);
  return null;
}

/** Heals one fault, or all if `id` is null, and reports any that remain. */
export async function heal(arena: Arena, id: string | null): Promise<void> {
  const healed = await arena.supervisor.faults.heal(id);
  if (!healed.ok) arena.complain(`heal: ${healed.error.what}`);
  else for (const { id: fault, reason } of healed.value.stuck) arena.complain(`cannot heal ${fault}: ${reason}`);
}

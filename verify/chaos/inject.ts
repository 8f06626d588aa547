/** Injects faults through the ensemble's fault service, which can undo them. */
import { type Fault, faultRequest } from '#api/faults/faults.ts';
import type { SeededRandom } from '#base/seeded-random.ts';
import type { ChaosContext, Injection } from './context.ts';

/** Omitted parameters take their defaults. */
export type FaultSpec = { readonly kind: Fault['kind'] } & Readonly<Record<string, unknown>>;

/** `target` overrides the selected victims. */
export function injector(
  createFault: (random: SeededRandom) => FaultSpec,
  target: string | null = null,
): (context: ChaosContext, injection: Injection) => Promise<() => Promise<void>> {
  return async (context, { victims, random }) => {
    const id = await inject(context, { fault: createFault(random), target: target ?? victims.join(',') });
    return async () => {
      if (id !== null) await heal(context, id);
    };
  };
}

/** Returns the fault's id. On failure, reports a problem and returns null. */
export async function inject(
  context: ChaosContext,
  request: { readonly fault: FaultSpec; readonly target: string },
): Promise<string | null> {
  const result = await context.supervisor.faults.inject(faultRequest.parse(request));
  if (result.ok) return result.value.id;
  context.reportProblem(
    `${request.fault.kind} at ${request.target}: ${result.error.what} ${result.error.meaning}`,
  );
  return null;
}

/** Heals one fault, or all if `id` is null, and reports any that remain. */
export async function heal(context: ChaosContext, id: string | null): Promise<void> {
  const healed = await context.supervisor.faults.heal(id);
  if (!healed.ok) context.reportProblem(`heal: ${healed.error.what}`);
  else
    for (const { id: fault, reason } of healed.value.stuck)
      context.reportProblem(`cannot heal ${fault}: ${reason}`);
}

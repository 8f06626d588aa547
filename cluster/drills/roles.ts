/** Assigns members to the names in a drill's `roles`, using the run's seed. */
import type { MemberView } from '#api/ensemble/ensemble.ts';
import { fail, ok, type Result } from '#base/result.ts';
import type { Random } from '#engine/ports/random.ts';
import type { DisplayText } from '#i18n/message.ts';
import { drillMessages } from '#i18n/messages/drill.en.ts';
import type { Drill } from './drill-file.ts';
import type { Roles } from './observation.ts';
import { variablesIn } from './variables.ts';

interface AssignOptions {
  readonly random: Random;
  /** `preparation` assigns only the names that the preparation uses; `injection` assigns the rest. */
  readonly phase: 'preparation' | 'injection';
  readonly assigned: Roles;
}

/** Extends the existing assignment. Fails if no member is left for a name. */
export function assignRoles(
  drill: Drill,
  ensemble: {
    readonly leader: number | null;
    readonly members: readonly Pick<MemberView, 'id' | 'membership'>[];
  },
  { random, phase, assigned }: AssignOptions,
): Result<Roles, DisplayText> {
  const preparationNames = new Set(variablesIn(JSON.stringify(drill.preparation)));
  const roles = new Map(assigned);
  const voters = ensemble.members.filter(({ membership }) => membership === 'voter').map(({ id }) => id);
  // Assign `any` last, or it could take the leader from a name that requires it.
  const pending = Object.entries(drill.roles)
    .filter(([name]) => !roles.has(name) && (phase === 'injection' || preparationNames.has(name)))
    .sort(([, a], [, b]) => Number(a === 'any') - Number(b === 'any'));
  for (const [name, role] of pending) {
    const taken = new Set(roles.values());
    const candidates = voters.filter((id) => {
      if (taken.has(id)) return false;
      return role === 'any' || (id === ensemble.leader) === (role === 'leader');
    });
    const member = candidates[random.fork(name).below(Math.max(1, candidates.length))];
    if (member === undefined) return fail(drillMessages.noMemberForRole({ variable: `$${name}`, role }));
    roles.set(name, member);
  }
  return ok(roles);
}

/** Resolves a list such as `['$leader']` or `['1', '3']` to member ids. */
export function membersOfRoles(names: readonly string[], roles: Roles): readonly number[] {
  // A run that is aborted before its injection has unassigned names.
  return names.map((name) => roles.get(name.replace('$', '')) ?? Number(name)).filter(Number.isInteger);
}

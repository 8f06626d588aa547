/** Network faults on peer and client links. */

import { healthyLink, type LinkFault } from '#api/faults/definition/member-faults.ts';
import type { MemberId } from '#base/ids.ts';
import type { Direction } from '../network.ts';
import { type FaultContext, type Heal, pickRunning, recordFault } from './context.ts';

export function partition(context: FaultContext): Heal | null {
  const [inside, outside] = splitMembers(context);
  if (inside.length === 0 || outside.length === 0) return null;
  recordFault(context, 'partition', `${inside.join(',')} | ${outside.join(',')}`);
  return context.network.cut([...linksBetween(inside, outside), ...linksBetween(outside, inside)]);
}

export function oneWay(context: FaultContext): Heal | null {
  const [inside, outside] = splitMembers(context);
  if (inside.length === 0 || outside.length === 0) return null;
  recordFault(context, 'oneWay', `${inside.join(',')} > ${outside.join(',')}`);
  return context.network.cut(linksBetween(inside, outside));
}

/** Each member reaches only its two neighbours, so no two members see the same set of peers. */
export function ring(context: FaultContext): Heal | null {
  const ids = shuffledIds(context);
  if (ids.length < 4) return partialPartition(context, ids);
  recordFault(context, 'ring', ids.join(','));
  const cuts = ids.flatMap((from, i) =>
    ids
      .filter(
        (_, to) =>
          to !== i && (to - i + ids.length) % ids.length !== 1 && (i - to + ids.length) % ids.length !== 1,
      )
      .map((to): Direction => [from, to]),
  );
  return context.network.cut(cuts);
}

/** Partial partition: two members cannot reach each other, but both reach the third (Cloudflare, 2020). */
function partialPartition(context: FaultContext, ids: readonly MemberId[]): Heal | null {
  const [first, other] = ids;
  if (first === undefined || other === undefined || ids.length < 3) return null;
  recordFault(context, 'ring', `${first} and ${other} apart`);
  return context.network.cut([...linksBetween([first], [other]), ...linksBetween([other], [first])]);
}

export function reset(context: FaultContext): Heal | null {
  const [first, other] = shuffledIds(context);
  if (first === undefined || other === undefined) return null;
  recordFault(context, 'reset', `${first} and ${other}`);
  context.network.reset(first, other);
  return () => undefined;
}

/** Delays can be long enough for frames to arrive after their sender has exited. */
export function slowLink(context: FaultContext): Heal | null {
  const [inside, outside] = splitMembers(context);
  if (inside.length === 0 || outside.length === 0) return null;
  const delayMs = context.random.pick([20, 200, 1_000, 4_000]);
  recordFault(context, 'slowLink', `${inside.join(',')} > ${outside.join(',')} by ${delayMs} ms`);
  return context.network.slow(linksBetween(inside, outside), delayMs);
}

export function flaky(context: FaultContext): Heal | null {
  const rates = { loss: context.random.pick([0.1, 0.3, 0.6]), duplication: context.random.pick([0, 0.2]) };
  recordFault(context, 'flaky', JSON.stringify(rates));
  return context.network.flaky(rates);
}

/** Applies a random mix of in-process link faults to one member. */
export function badLink(context: FaultContext): Heal | null {
  const target = pickRunning(context);
  if (target === null) return null;
  const { random } = context;
  const fault = {
    ...healthyLink,
    delayMs: random.pick([0, 5, 100]),
    jitterMs: random.pick([0, 50, 500]),
    loss: random.pick([0, 0.1]),
    duplicate: random.pick([0, 0.2]),
    reorder: random.pick([0, 0.2]),
    bytesPerSecond: random.pick([null, 2_000, 20_000]),
    resetEveryMs: random.pick([null, 100, 1_000]),
  };
  recordFault(context, 'badLink', `${target.name} ${JSON.stringify(fault)}`);
  const peers = context.ensemble.members.filter(({ id }) => id !== target.id);
  const directions = random.pick<readonly LinkFault['direction'][]>([['to'], ['from'], ['to', 'from']]);
  const links = peers.flatMap(({ id }) => directions.map((direction) => ({ ...fault, peer: id, direction })));
  return target.injectFault({ links });
}

export function clientCut(context: FaultContext): Heal | null {
  const client = context.random.pick(context.clients);
  recordFault(context, 'clientCut', client.name);
  client.wire.cut();
  return () => client.wire.heal();
}

export function clientSlow(context: FaultContext): Heal | null {
  const client = context.random.pick(context.clients);
  const delayMs = context.random.pick([20, 500, 4_000]);
  recordFault(context, 'clientSlow', `${client.name} by ${delayMs} ms`);
  client.wire.slow(delayMs);
  return () => client.wire.heal();
}

/** Splits the members into two groups, with a bias towards isolating the leader. */
function splitMembers(context: FaultContext): readonly [readonly MemberId[], readonly MemberId[]] {
  const { random, ensemble } = context;
  const leader = ensemble.leader?.member.id;
  const ids = shuffledIds(context);
  if (leader !== undefined && random.chance(0.4))
    ids.sort((a, b) => Number(b === leader) - Number(a === leader));
  const size = random.chance(0.6) ? 1 : 1 + random.below(Math.max(1, ids.length - 1));
  return [ids.slice(0, size), ids.slice(size)];
}

function shuffledIds({ random, ensemble }: FaultContext): MemberId[] {
  const ids = ensemble.members.map(({ id }) => id);
  for (let i = ids.length - 1; i > 0; i -= 1) {
    const other = random.below(i + 1);
    [ids[i], ids[other]] = [ids[other] as MemberId, ids[i] as MemberId];
  }
  return ids;
}

function linksBetween(from: readonly MemberId[], to: readonly MemberId[]): readonly Direction[] {
  return from.flatMap((source) => to.map((target): Direction => [source, target]));
}

/** Network faults on peer and client links. */
import type { MemberId } from '../../base/ids.ts';
import { type LinkFault, soundLink } from '../../fault/member-faults.ts';
import type { Direction } from '../network.ts';
import { type Field, happened, type Mend, pickRunning } from './field.ts';

export function partition(field: Field): Mend | null {
  const [inside, outside] = sides(field);
  if (inside.length === 0 || outside.length === 0) return null;
  happened(field, 'partition', `${inside.join(',')} | ${outside.join(',')}`);
  return field.network.cut([...between(inside, outside), ...between(outside, inside)]);
}

export function oneWay(field: Field): Mend | null {
  const [inside, outside] = sides(field);
  if (inside.length === 0 || outside.length === 0) return null;
  happened(field, 'oneWay', `${inside.join(',')} > ${outside.join(',')}`);
  return field.network.cut(between(inside, outside));
}

/** Each member reaches only its two neighbours, so no two members see the same set of peers. */
export function ring(field: Field): Mend | null {
  const ids = shuffled(field);
  if (ids.length < 4) return brokenLink(field, ids);
  happened(field, 'ring', ids.join(','));
  const cuts = ids.flatMap((from, at) =>
    ids
      .filter(
        (_, to) =>
          to !== at && (to - at + ids.length) % ids.length !== 1 && (at - to + ids.length) % ids.length !== 1,
      )
      .map((to): Direction => [from, to]),
  );
  return field.network.cut(cuts);
}

/** Partial partition: two members cannot reach each other, but both reach the third (Cloudflare, 2020). */
function brokenLink(field: Field, ids: readonly MemberId[]): Mend | null {
  const [one, other] = ids;
  if (one === undefined || other === undefined || ids.length < 3) return null;
  happened(field, 'ring', `${one} and ${other} apart`);
  return field.network.cut([...between([one], [other]), ...between([other], [one])]);
}

export function reset(field: Field): Mend | null {
  const [one, other] = shuffled(field);
  if (one === undefined || other === undefined) return null;
  happened(field, 'reset', `${one} and ${other}`);
  field.network.reset(one, other);
  return () => undefined;
}

/** Delays can be long enough for frames to arrive after their sender has exited. */
export function slowLink(field: Field): Mend | null {
  const [inside, outside] = sides(field);
  if (inside.length === 0 || outside.length === 0) return null;
  const byMs = field.random.pick([20, 200, 1_000, 4_000]);
  happened(field, 'slowLink', `${inside.join(',')} > ${outside.join(',')} by ${byMs} ms`);
  return field.network.slow(between(inside, outside), byMs);
}

export function flaky(field: Field): Mend | null {
  const rates = { loss: field.random.pick([0.1, 0.3, 0.6]), duplication: field.random.pick([0, 0.2]) };
  happened(field, 'flaky', JSON.stringify(rates));
  return field.network.flaky(rates);
}

/** Applies a random mix of in-process link faults to one member. */
export function badLink(field: Field): Mend | null {
  const target = pickRunning(field);
  if (target === null) return null;
  const { random } = field;
  const what = {
    ...soundLink,
    delayMs: random.pick([0, 5, 100]),
    jitterMs: random.pick([0, 50, 500]),
    loss: random.pick([0, 0.1]),
    duplicate: random.pick([0, 0.2]),
    reorder: random.pick([0, 0.2]),
    bytesPerSecond: random.pick([null, 2_000, 20_000]),
    resetEveryMs: random.pick([null, 100, 1_000]),
  };
  happened(field, 'badLink', `${target.name} ${JSON.stringify(what)}`);
  const peers = field.ensemble.members.filter(({ id }) => id !== target.id);
  const directions = random.pick<readonly LinkFault['direction'][]>([['to'], ['from'], ['to', 'from']]);
  const links = peers.flatMap(({ id }) => directions.map((direction) => ({ ...what, peer: id, direction })));
  return target.trouble({ links });
}

export function clientCut(field: Field): Mend | null {
  const client = field.random.pick(field.clients);
  happened(field, 'clientCut', client.name);
  client.wire.cut();
  return () => client.wire.mend();
}

export function clientSlow(field: Field): Mend | null {
  const client = field.random.pick(field.clients);
  const byMs = field.random.pick([20, 500, 4_000]);
  happened(field, 'clientSlow', `${client.name} by ${byMs} ms`);
  client.wire.slow(byMs);
  return () => client.wire.mend();
}

/** Splits the members into two groups, with a bias towards isolating the leader. */
function sides(field: Field): readonly [readonly MemberId[], readonly MemberId[]] {
  const { random, ensemble } = field;
  const leader = ensemble.leader?.member.id;
  const ids = shuffled(field);
  if (leader !== undefined && random.chance(0.4))
    ids.sort((a, b) => Number(b === leader) - Number(a === leader));
  const size = random.chance(0.6) ? 1 : 1 + random.below(Math.max(1, ids.length - 1));
  return [ids.slice(0, size), ids.slice(size)];
}

function shuffled({ random, ensemble }: Field): MemberId[] {
  const ids = ensemble.members.map(({ id }) => id);
  for (let at = ids.length - 1; at > 0; at -= 1) {
    const other = random.below(at + 1);
    [ids[at], ids[other]] = [ids[other] as MemberId, ids[at] as MemberId];
  }
  return ids;
}

function between(from: readonly MemberId[], to: readonly MemberId[]): readonly Direction[] {
  return from.flatMap((source) => to.map((target): Direction => [source, target]));
}

// @module-tag sampled
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { linkSessions } from './session-chains.ts';

function session(
  id: number,
  name: string | null,
  openedAtMs: number,
  endMs: number | null = null,
  kind = 'expired',
) {
  const end = endMs === null ? null : { kind, atMs: endMs };
  const unserved = endMs === null ? null : { fromMs: Math.max(openedAtMs, endMs - 4_000) };
  return {
    openedAtMs,
    session: { id: String(id), name: name ?? `Session 0x${id.toString(16)}`, unserved, end },
  };
}

const chains = (...sessions: readonly ReturnType<typeof session>[]) =>
  linkSessions(sessions).map((chain) =>
    chain.map((it) => `${it.session.id}${it.isPresumed ? '?' : ''}`).join(' '),
  );

it('continues a client by its name, also if it was restarted before its session expired', () => {
  const expired = [session(1, 'a', 0, 10_000), session(2, 'b', 0, 10_000)];
  expect(chains(...expired, session(3, 'b', 8_000), session(4, 'a', 20_000))).toEqual(['1 4', '2 3']);
});

it('keeps two clients apart that have one name at the same time', () => {
  expect(chains(session(1, 'a', 0, 10_000), session(2, 'a', 1_000))).toEqual(['1', '2']);
});

it.each([null, 'worker-4830'])('presumes that a session named %s replaces the only expired one', (name) => {
  expect(chains(session(1, 'worker-4711', 0, 10_000), session(2, name, 12_000))).toEqual(['1 2?']);
});

it.each([
  ['could replace two different clients', [session(3, 'b', 0, 10_000), session(2, null, 12_000)]],
  ['has another name', [session(2, 'b', 12_000)]],
  ['is that of a command', [session(2, null, 12_000, 12_500, 'closed')]],
  ['opens minutes later', [session(2, null, 200_000)]],
])('presumes nothing about a session that %s', (_, others) => {
  expect(chains(session(1, 'a', 0, 10_000), ...others)).toContain('1');
});

it('puts every session in exactly one chain, in the order of time', () => {
  const any = fc.tuple(fc.constantFrom('a', 'b', null), fc.nat(30_000), fc.option(fc.nat(20_000)));
  fc.assert(
    fc.property(fc.array(any, { maxLength: 12 }), (all) => {
      const linked = linkSessions(
        all.map(([name, atMs, lifeMs], id) => session(id, name, atMs, lifeMs && atMs + lifeMs)),
      );
      expect(
        linked
          .flat()
          .map((it) => Number(it.session.id))
          .sort((a, b) => a - b),
      ).toEqual([...all.keys()]);
      for (const chain of linked)
        expect(chain).toEqual(chain.toSorted((a, b) => a.openedAtMs - b.openedAtMs));
    }),
  );
});

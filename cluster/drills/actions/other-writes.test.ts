import { expect, it } from 'vitest';
import { OtherWrites, type Write } from './other-writes.ts';

/** `a` and `b` are the sessions of two other clients. */
function after(writers: string): OtherWrites {
  const writes = new OtherWrites();
  for (const session of writers.split(' '))
    writes.add({ path: '/app/x', session, by: (session.length === 1 ? 'other' : session) as Write['by'] });
  return writes;
}

it.each([
  ['a', false, true],
  ['a', true, true],
  ['player', false, false],
  ['a player', true, false],
  ['player a', false, true],
  ['unknown', true, false],
  ['unknown unknown', false, false],
  ['a player unknown', false, true],
  // The result of a repair with another tool is judged.
  ['fault a', false, false],
  ['fault a a', false, false],
  ['fault player a', false, true],
  // A znode that was in use has no single right value, but it must come back.
  ['a fault', true, false],
  ['a fault player', false, true],
  ['a fault player', true, false],
])(
  'after the writes of "%s", with the znode missing: %s, excuses a difference: %s',
  (writers, isMissing, isExcused) => {
    expect(after(writers).explains('/app/x', { isMissing })).toBe(isExcused);
    expect(after(writers).explains('/app/y', { isMissing })).toBe(false);
  },
);

it('tells who has written a subtree last', () => {
  expect(['player a', 'fault a', 'a player'].map((writers) => after(writers).hasWrittenLast('/app'))).toEqual(
    [true, true, false],
  );
  expect(after('a').hasWrittenLast('/ap')).toBe(false);
});

it.each([
  ['a b player', ['a']],
  ['player b', ['b']],
  ['player', []],
  ['fault a a', []],
])('after the writes of "%s", lists the znode with the sessions %j', (writers, sessions) => {
  expect(after(writers).within('/app')).toEqual(sessions.map((session) => ({ path: '/app/x', session })));
  expect(after(writers).within('/ap')).toEqual([]);
});

import { expect, it } from 'vitest';
import { act } from './actions.ts';
import { operationsOf } from './operations.ts';
import { mayOpenSession, shortfallAdvice } from './shortfall.ts';
import { type Sketch, sampleRecovery, sampleSituation, sketchMembers } from './testing/sample-situation.ts';
import { verificationFailures } from './verification.ts';

const shortfall = { served: { zxid: 0, znodes: 5 }, stored: { zxid: 9, znodes: 40 } };
const follower: Sketch = { zxid: 9, state: 'serving' };
const leader: Sketch = { ...follower, isLeader: true };
const unloaded: Sketch = { ...follower, files: { shortfall } };

it.each<[string, Sketch, boolean]>([
  ['serves its files', follower, true],
  ['is stopped with unknown files', {}, true],
  ['serves less than its files hold', unloaded, false],
  ['serves unknown files', { state: 'serving' }, false],
])('decides on a session if one server %s', (_, sketch, isAllowed) => {
  expect(mayOpenSession(sketchMembers([leader, follower, sketch]))).toBe(isAllowed);
});

it('does not verify a server that serves less than its files hold', () => {
  const failuresWith = (sketch: Sketch) =>
    verificationFailures(sampleSituation(sketchMembers([leader, follower, sketch]))).map(String);
  expect(failuresWith(follower)).toEqual([]);
  expect(failuresWith(unloaded)).toEqual([expect.stringMatching(/zk-3.* 5 .* 40 /)]);
});

it('advises a stop of such a follower alone, and of every serving member with such a leader', () => {
  const named = (...sketches: Sketch[]) => String(shortfallAdvice(sketchMembers(sketches))).match(/zk-\d/g);
  expect(named(leader, follower, unloaded)).toEqual(['zk-3']);
  expect(named({ ...unloaded, isLeader: true }, follower, unloaded, {})).toEqual(['zk-1', 'zk-2', 'zk-3']);
});

it('advises an export first if any such server has a tree that no file holds', () => {
  const advice = (hasUnsavedTree: boolean) =>
    String(shortfallAdvice(sketchMembers([leader, unloaded, { ...unloaded, hasUnsavedTree }])));
  expect([advice(true), advice(false)].map((text) => /export/i.test(text))).toEqual([true, false]);
});

it('expects a started server to serve the files that the plan leaves on it', () => {
  const members = sketchMembers([1, 2, 3, 4].map((id) => ({ zxid: id, files: { znodes: 10 * id } })));
  const [kept = [], cleared = [], installed = []] = members.map((member) => [member]);
  const recovery = sampleRecovery({ zxid: '70', znodes: 77 });
  const actions = [
    ...act('clear', cleared),
    ...installed.map((member) => ({ kind: 'install', member, recovery }) as const),
    ...act('start', [...kept, ...cleared, ...installed]),
    ...act('wait', members),
  ];
  const operations = operationsOf(actions, { ...sampleSituation(members), folder: 'evidence' });
  expect(operations.flatMap((it) => (it.kind === 'wait' ? [it.stored] : []))).toEqual([
    { zxid: 1, znodes: 10 },
    undefined,
    { zxid: 70, znodes: 77 },
    undefined,
  ]);
});

// @module-tag slow-file
import { expect, it } from 'vitest';
import { type ReplayName, replaySteps } from './replays.ts';
import { World } from './world.ts';

/** Each member is its role's initial and the terms of its entries, with a slash after the committed ones. */
const statesOf = (name: ReplayName) =>
  replaySteps(name).map(({ setup, actions }) =>
    new World(setup, actions).members
      .map(({ role, log, commit }) => {
        const terms = log.map(({ term }) => term).join('');
        return role === 'crashed'
          ? `x${terms}`
          : `${role[0]}${terms.slice(0, commit)}/${terms.slice(commit)}`;
      })
      .join(' '),
  );

it.each<[ReplayName, string[]]>([
  ['election', ['f/ f/ f/', 'c/ f/ f/', 'l/1 f/ f/', 'l1/1 f1/ f1/', 'l11/ f11/ f1/', 'x11 f11/ f1/']],
  ['quorum', ['l1/ f1/ f1/ f1/ f1/', 'l11/ f11/ f11/ x1 x1', 'l11/1 f11/1 x11 x1 x1']],
  ['partition', ['l1/ f1/ f1/', 'l1/1 f1/ f1/', 'l1/1 l122/ f122/', 'f122/ l122/ f122/']],
  ['uncommitted', ['l11/ f11/ f11/', 'x111 f11/ f11/', 'x111 l1122/ f1122/', 'f1122/ l1122/ f1122/']],
])('shows in the replay %s what its text says', (name, states) => {
  expect(statesOf(name)).toEqual(states);
});

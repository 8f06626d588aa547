import { expect, it } from 'vitest';
import { checkStarts } from '../runner/check-starts.ts';
import { SimulatedHosts } from '../runner/testing/simulated-hosts.ts';
import { act } from './actions.ts';
import { chooseRepair } from './choose-repair.ts';
import { mayOpenSession } from './shortfall.ts';
import { type Sketch, sampleMember, sampleSituation, sketchMembers } from './testing/sample-situation.ts';
import { verificationFailures } from './verification.ts';

const start = { failed: { volume: '/data' }, freeBytes: undefined, process: undefined, expected: undefined };
const membersWith = (state: NonNullable<Sketch['state']>, unmounted: readonly number[]) =>
  sketchMembers(
    [1, 2, 3].map((id) => ({
      zxid: 9,
      state,
      isLeader: state === 'serving' && id === 1,
      ...(unmounted.includes(id) && { site: { ...sampleMember(id).site, start } }),
    })),
  );

it.each([[[2]], [[1, 2]], [[1, 2, 3]]])(
  'starts nothing while the volumes of %j are not mounted',
  async (ids) => {
    const members = membersWith('stopped', ids);
    const { actions, confirm, reasons } = await chooseRepair(sampleSituation(members));
    expect([actions, confirm, reasons.join(' ').includes('--without 2')]).toEqual([
      [],
      null,
      ids.length === 1,
    ]);
    expect(await checkStarts(act('start', members), new SimulatedHosts(members).hosts)).toHaveLength(
      ids.length,
    );
  },
);

it('neither verifies nor writes to servers that run on what lies below the mount point', () => {
  const [sound, below] = [membersWith('serving', []), membersWith('serving', [2])];
  expect([verificationFailures(sampleSituation(sound)), mayOpenSession(sound)]).toEqual([[], true]);
  expect([verificationFailures(sampleSituation(below)).join(' '), mayOpenSession(below)]).toEqual([
    expect.stringMatching(/\/data is not mounted on zk-2.*Clients of zk-2 now get/),
    false,
  ]);
});

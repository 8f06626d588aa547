import { expect, it } from 'vitest';
import type { Member } from '../repair-plan/situation.ts';
import { sampleMember } from '../repair-plan/testing/sample-situation.ts';
import { ServiceWatch } from './service-watch.ts';

interface Wait {
  /** The state of the other servers at each observation, four seconds apart. */
  readonly others: readonly Member['state'][];
  readonly isLeader?: boolean;
  readonly isTargetReady?: boolean;
}

async function watch({ others, isLeader = false, isTargetReady = true }: Wait): Promise<string> {
  const events: string[] = [];
  let index = 0;
  const service = new ServiceWatch({
    target: { ...sampleMember(1), isLeader },
    witnesses: [sampleMember(2), sampleMember(3)],
    refresh: async (members) => members.map((it) => ({ ...it, state: others[index] ?? 'unknown' })),
    warn: () => events.push(`warned at ${index * 4}`),
  });
  for (; index < others.length; index += 1)
    if ((await service.judge(index * 4, isTargetReady)) !== null)
      return [...events, `ended at ${index * 4}`].join(', ');
  return events.join(', ');
}

const down = Array<Member['state']>(10).fill('running');

it.each<[string, Wait, string]>([
  ['keep serving', { others: ['serving', 'serving', 'serving'] }, ''],
  ['cannot be asked', { others: ['unknown', 'unknown', 'unknown'] }, ''],
  ['stop serving', { others: ['serving', ...down] }, 'warned at 4, ended at 8'],
  ['elect a leader', { others: ['running', 'running', 'serving'], isLeader: true }, 'warned at 0'],
  ['elect none', { others: down, isLeader: true }, 'warned at 0, ended at 32'],
  ['wait for a server that is still loading', { others: down, isTargetReady: false }, 'warned at 0'],
])('during a wait, notices whether the other servers %s', async (_, wait, expected) => {
  expect(await watch(wait)).toBe(expected);
});

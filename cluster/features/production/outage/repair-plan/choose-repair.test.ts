import { describe, expect, it } from 'vitest';
import type { Repair } from './actions.ts';
import { chooseRepair } from './choose-repair.ts';
import type { RepairSituation } from './situation.ts';
import { type Sketch, sampleMember, sampleSituation, sketchMembers } from './testing/sample-situation.ts';

const stopped = { zxid: 9 };
const follower = { zxid: 9, state: 'serving' } as const;
const leader = { ...follower, isLeader: true };
const looking = { zxid: 9, state: 'running', isLooking: true } as const;
const serverList = { id: 'list-a', roles: '1, 2, 3', lines: ['server.1=a', 'server.2=b', 'server.3=c'] };

const outline = (actions: Repair['actions'] = []) =>
  actions.map((it) => `${it.kind}${it.member?.id ?? ''}`).join(' ');

/** Confirms whatever is asked, and returns the questions and the first plan with actions. */
async function answerAll(sketches: readonly Sketch[], rest: Partial<RepairSituation> = {}) {
  const situation = sampleSituation(sketchMembers(sketches), { serverList, ...rest });
  const [confirmed, questions]: [string[], string[]] = [[], []];
  let repair = await chooseRepair(situation);
  while (repair.confirm !== null && questions.length < 5) {
    confirmed.push(repair.confirm);
    questions.push(`${repair.decision}: ${repair.loss?.texts.join(' ')}`);
    repair = await chooseRepair({ ...situation, confirmed });
  }
  return { questions, repair, plan: outline(repair.actions) };
}

describe('a plan that stops every server', () => {
  const outdated = { otherVoters: [1], correctedList: { lines: serverList.lines } };
  const obsoleteQuorum = [{ ...leader, ...outdated }, { ...follower, ...outdated }, stopped];

  it('asks about the server list first, and corrects it at once', async () => {
    const { questions, plan, repair } = await answerAll(obsoleteQuorum);
    expect(questions).toEqual([expect.stringMatching(/^stopQuorum/), expect.stringMatching(/^confirmList/)]);
    expect(plan).toBe('stop3 stop2 stop1 writeServerList1 writeServerList2');
    expect(outline(repair.later)).toBe('start1 start2 wait1 wait2 start3 wait3');
  });

  it('goes ahead once a person has corrected the files of the running servers', async () => {
    const edited = { otherVoters: [1], processVoters: 1 };
    const { questions, repair } = await answerAll([
      { ...leader, ...edited },
      { ...follower, ...edited },
      stopped,
    ]);
    expect([questions.length, outline(repair.later)]).toEqual([1, 'start1 start2 wait1 wait2 start3 wait3']);
  });

  it('asks first about the list of a container, which only its next start changes', async () => {
    const site = { ...sampleMember(1).site, supervisor: 'docker' } as const;
    const { questions, plan, repair } = await answerAll([
      { ...leader, ...outdated, site },
      follower,
      stopped,
    ]);
    expect([questions.length, plan]).toEqual([2, 'stop3 stop2 stop1']);
    expect(outline(repair.later)).toContain('writeServerList1 start1');
  });

  it('lets a person choose between two lists first', async () => {
    const rivalList = { ...serverList, id: 'list-b', roles: '1, 2' };
    const { questions } = await answerAll([leader, follower, leader], { rivalList });
    expect(questions[1]).toMatch(/^confirmList.*servers 1, 2, 3, or servers 1, 2/);
  });

  it('asks first about a loss that would block the start', async () => {
    const discrepancies = [{ kind: 'served', zxid: 12, what: 'It had 12.' }] as const;
    const { questions, repair } = await answerAll([leader, follower, leader], {
      earlier: { copies: [], discrepancies },
    });
    expect(questions[1]).toBe('irreparableLoss: It had 12.');
    expect([repair.stopsAll, outline(repair.later)]).toEqual([true, expect.stringMatching(/^start/)]);
  });

  it.each<[string, readonly Sketch[], Partial<RepairSituation>]>([
    ['too few voters', [{ ...leader, role: 'unlisted' }, { ...follower, role: 'unlisted' }, stopped], {}],
    [
      'weights that favour a server without the data',
      [leader, leader, { zxid: 5 }],
      {
        topology: 'hierarchical',
        groups: [
          new Map([
            [1, 1],
            [2, 1],
            [3, 3],
          ]),
        ],
      },
    ],
  ])('is refused without a question if the start would fail because of %s', async (_name, sketches, rest) => {
    const { questions, plan, repair } = await answerAll(sketches, rest);
    expect([questions, plan, repair.decision]).toEqual([[], '', 'cannotContinue']);
  });
});

describe('a process whose list is not that of its files', () => {
  const unknown = { processVoters: 'unknown' } as const;
  const ofFive = { ...looking, processVoters: 5 };

  it.each<[string, readonly Sketch[], string, RegExp?]>([
    [
      'is restarted if it counts other voters',
      [{ ...looking, zxid: 5 }, ofFive, ofFive],
      'stop2 stop3 start2 .*wait',
    ],
    [
      'needs a decision if the removed voters were a majority',
      [{ ...looking, processVoters: 7 }, looking, stopped],
      'stop1',
      /may have writes/,
    ],
    [
      'gets every voter before the wait, if its list is unknown',
      [{ ...looking, ...unknown }, stopped, stopped],
      '^start2 start3 wait1 wait2 wait3$',
    ],
    [
      'is not left alone with a majority that lacks its writes',
      [{ ...looking, ...unknown }, { zxid: 5 }, { zxid: 5 }],
      '^start2 wait1 wait2 start3 wait3$',
    ],
    [
      'is restarted only after a decision, if its list is unknown',
      [
        { ...looking, zxid: 5 },
        { ...looking, ...unknown },
        { ...looking, ...unknown },
      ],
      '^stop2 stop3 start2 start3 wait',
      /do not report their server list: zk-2, zk-3/,
    ],
    [
      'keeps its followers until a person has confirmed the list',
      [{ ...leader, ...unknown }, { ...follower, isIntact: false }, follower],
      '^stop2',
      /the stop of zk-2 can end the service/,
    ],
    [
      'gets a stopped follower back without a decision',
      [{ ...leader, ...unknown }, { ...follower, isIntact: false }, stopped],
      '^start3 wait3$',
    ],
  ])('%s', async (_name, sketches, expected, question) => {
    const { questions, plan } = await answerAll(sketches);
    expect(plan).toMatch(new RegExp(expected));
    expect(questions).toEqual(question === undefined ? [] : [expect.stringMatching(question)]);
  });
});

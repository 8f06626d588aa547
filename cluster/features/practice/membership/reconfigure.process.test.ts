import { createServer } from 'node:net';
import { afterEach, describe, expect, it } from 'vitest';
import type { Supervisor } from '#app/supervisor.ts';
import { inEnglish } from '#base/testing/in-english.ts';
import { readRecord } from '#control/supervisor/data-folder.ts';
import { fakeMemberModule } from '#control/supervisor/testing/fake-member.js';
import { freePorts } from '#control/supervisor/testing/free-ports.ts';
import { TestEnsembles } from '#control/supervisor/testing/test-ensemble.ts';
import { reconfigure } from './reconfigure.ts';

const ensembles = new TestEnsembles({ memberModule: fakeMemberModule });
afterEach(() => ensembles.cleanUp());

const emptyPlan = { leaving: [], promoted: [], joining: [] };

async function joiningMember(member: number, role: 'participant' | 'observer') {
  const [clientPort = 0, peerPort = 0] = await freePorts(2);
  return { member, clientPort, peerPort, role };
}

const membersOf = (supervisor: Supervisor) =>
  supervisor.view().members.map(({ id, membership: status, clientPort, peerPort }) => ({
    id,
    membership: status,
    clientPort,
    peerPort,
  }));

describe('a reconfig', () => {
  it('adds members with the requested IDs and ports, and removes others', async () => {
    const supervisor = await ensembles.startHealthy();
    const five = await joiningMember(5, 'observer');
    const three = membersOf(supervisor)[2];
    expect(await reconfigure(supervisor.changes, { ...emptyPlan, joining: [five], leaving: [3] })).toEqual({
      kind: 'done',
    });
    const { clientPort, peerPort } = five;
    expect(membersOf(supervisor)).toContainEqual({ id: 5, membership: 'learner', clientPort, peerPort });
    expect(membersOf(supervisor).map(({ id }) => id)).toEqual([1, 2, 5]);
    expect(readRecord(supervisor.dataFolder)).toMatchObject({
      value: {
        removed: [{ member: 3, endpoints: { clientPort: three?.clientPort, peerPort: three?.peerPort } }],
      },
    });
    expect(await reconfigure(supervisor.changes, { ...emptyPlan, promoted: [5] })).toEqual({ kind: 'done' });
    expect(membersOf(supervisor).at(-1)?.membership).toBe('voter');
  });

  it('adds a previously removed member', async () => {
    const supervisor = await ensembles.startHealthy();
    expect(await reconfigure(supervisor.changes, { ...emptyPlan, leaving: [3] })).toEqual({ kind: 'done' });
    const three = await joiningMember(3, 'participant');
    expect(await reconfigure(supervisor.changes, { ...emptyPlan, joining: [three] })).toEqual({
      kind: 'done',
    });
    expect(membersOf(supervisor).at(-1)).toMatchObject({ id: 3, membership: 'voter' });
  });

  it('adds an observer that cannot start yet', async () => {
    const supervisor = await ensembles.startHealthy();
    const nine = await joiningMember(9, 'observer');
    const holder = createServer().listen(nine.clientPort, '127.0.0.1');
    const outcome = await reconfigure(supervisor.changes, { ...emptyPlan, joining: [nine] });
    expect(outcome).toEqual({ kind: 'done' });
    expect(membersOf(supervisor).at(-1)).toMatchObject({ id: 9, membership: 'learner' });
    expect(await reconfigure(supervisor.changes, { ...emptyPlan, leaving: [9] })).toEqual({ kind: 'done' });
    expect(membersOf(supervisor)).toHaveLength(3);
    holder.close();
  });

  it('is rejected if a port is in use', async () => {
    const supervisor = await ensembles.startHealthy();
    const four = await joiningMember(4, 'participant');
    const holder = createServer().listen(four.peerPort, '127.0.0.1');
    const outcome = await reconfigure(supervisor.changes, { ...emptyPlan, joining: [four] });
    holder.close();
    expect(inEnglish(outcome)).toEqual({
      kind: 'refused',
      error: 'badArguments',
      reason: expect.stringContaining(`port ${four.peerPort} is in use`),
    });
    expect(membersOf(supervisor)).toHaveLength(3);
  });
});

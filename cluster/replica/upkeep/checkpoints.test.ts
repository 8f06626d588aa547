import { describe, expect, it } from 'vitest';
import { incarnation, logIndex, type MemberId, memberId, zxid } from '../../base/ids.ts';
import { Checkpoints } from './checkpoints.ts';

const [one, two, three, four] = [memberId(1), memberId(2), memberId(3), memberId(4)];
const right = '0123456789abcdef';
const wrong = 'fedcba9876543210';

/** Creates the `Checkpoints` of member 1 with a stub store. */
function memberOne({
  applied = 1_000,
  digest = right,
  voters = [one, two, three],
  learners = [] as readonly MemberId[],
} = {}) {
  const announced: unknown[] = [];
  const diverged: unknown[] = [];
  const seatsOf = (members: readonly MemberId[]) =>
    members.map((id) => ({ id, incarnation: incarnation(id) }));
  const store = {
    zxid: zxid(0),
    appliedIndex: logIndex(applied),
    membership: { voters: seatsOf(voters), outgoing: [], learners: seatsOf(learners), removed: [] },
    digest: () => digest,
  };
  const checkpoints = new Checkpoints({
    self: { id: one, incarnation: incarnation(1) },
    store,
    announce: ({ index, digest: told }) => void announced.push([index, told]),
    diverged: (member, index) => void diverged.push([member, index]),
  });
  const tell = (from: MemberId, told: string, index = applied, life: number = from) =>
    checkpoints.told({ id: from, incarnation: incarnation(life) }, { index: logIndex(index), digest: told });
  /** Gives a member ID a new incarnation. */
  const replace = (member: MemberId, life: number) => {
    const replaced = { id: member, incarnation: incarnation(life) };
    const all = store.membership.voters;
    store.membership = { ...store.membership, voters: [...all.filter(({ id }) => id !== member), replaced] };
  };
  return { checkpoints, announced, diverged, tell, replace };
}

describe('Checkpoints', () => {
  it('broadcasts a digest every 1,000 entries', () => {
    const { checkpoints, announced } = memberOne();
    checkpoints.applied(logIndex(999));
    checkpoints.applied(logIndex(1_000));
    expect(announced).toEqual([[1_000, right]]);
    expect(checkpoints.newest).toEqual({ index: 1_000, digest: right });
  });

  it('reports a member that differs from the majority only once', () => {
    const { checkpoints, diverged, tell } = memberOne();
    checkpoints.applied(logIndex(1_000));
    tell(three, wrong);
    expect(diverged).toEqual([]);
    tell(two, right);
    tell(three, wrong);
    expect(diverged).toEqual([[three, 1_000]]);
  });

  it('reports its own divergence', () => {
    const { checkpoints, diverged, tell } = memberOne({ digest: wrong });
    checkpoints.applied(logIndex(1_000));
    tell(two, right);
    tell(three, right);
    expect(diverged).toEqual([[one, 1_000]]);
  });

  it('reports nothing unless a majority agrees', () => {
    const { checkpoints, diverged, tell } = memberOne({ voters: [one, two, three, four] });
    checkpoints.applied(logIndex(1_000));
    tell(two, right);
    tell(three, wrong);
    tell(four, wrong);
    expect(diverged).toEqual([]);
  });

  it('checks learners but does not count them towards the majority', () => {
    const { checkpoints, diverged, tell } = memberOne({ voters: [one, two], learners: [three, four] });
    checkpoints.applied(logIndex(1_000));
    tell(three, wrong);
    tell(four, wrong);
    expect(diverged).toEqual([]);
    tell(two, right);
    expect(diverged).toEqual([
      [three, 1_000],
      [four, 1_000],
    ]);
  });

  it('ignores digests from an unknown incarnation', () => {
    const { checkpoints, diverged } = memberOne();
    checkpoints.applied(logIndex(1_000));
    for (const id of [two, three]) {
      checkpoints.told({ id, incarnation: incarnation(99) }, { index: logIndex(1_000), digest: wrong });
    }
    expect(diverged).toEqual([]);
  });

  it('checks a replacement member independently of its predecessor', () => {
    const { checkpoints, diverged, tell, replace } = memberOne();
    checkpoints.applied(logIndex(1_000));
    tell(three, wrong);
    tell(two, right);
    expect(diverged).toEqual([[three, 1_000]]);
    replace(three, 33);
    tell(two, right);
    expect(diverged).toEqual([[three, 1_000]]);
    tell(three, wrong, 1_000, 33);
    tell(three, wrong, 1_000, 33);
    expect(diverged).toEqual([
      [three, 1_000],
      [three, 1_000],
    ]);
  });

  it('does not compare digests of different indexes', () => {
    const { checkpoints, diverged, tell } = memberOne();
    checkpoints.applied(logIndex(1_000));
    tell(two, wrong, 2_000);
    tell(three, wrong, 2_000);
    expect(diverged).toEqual([]);
  });
});

describe('an idle ensemble', () => {
  it('compares digests once, started by the leader, among members at the same index', () => {
    const leader = memberOne({ applied: 7 });
    for (let tick = 0; tick < 300; tick += 1) leader.checkpoints.tick('leader');
    expect(leader.announced).toEqual([[7, right]]);
    const other = memberOne({ applied: 7 });
    for (let tick = 0; tick < 300; tick += 1) other.checkpoints.tick('other');
    expect(other.announced).toEqual([]);
    other.tell(two, right, 6);
    expect(other.announced).toEqual([]);
    other.tell(two, right, 7);
    other.tell(two, right, 7);
    expect(other.announced).toEqual([[7, right]]);
  });
});

describe('a member that installed a snapshot', () => {
  it('withholds its digest until a majority confirms it independently', () => {
    const { checkpoints, announced, diverged, tell } = memberOne();
    checkpoints.replaced();
    checkpoints.applied(logIndex(1_000));
    tell(two, right);
    expect(announced).toEqual([]);
    tell(three, right);
    expect(announced).toEqual([[1_000, right]]);
    expect(diverged).toEqual([]);
  });

  it('does not form a majority with the source of the snapshot', () => {
    const { checkpoints, announced, diverged, tell } = memberOne({ digest: wrong });
    checkpoints.replaced();
    checkpoints.applied(logIndex(1_000));
    tell(two, wrong);
    tell(three, right);
    expect([announced, diverged]).toEqual([[], []]);
  });

  it('still detects its own divergence', () => {
    const { checkpoints, diverged, tell } = memberOne({ digest: wrong });
    checkpoints.replaced();
    checkpoints.applied(logIndex(1_000));
    tell(two, right);
    tell(three, right);
    expect(diverged).toEqual([[one, 1_000]]);
  });
});

import { describe, expect, it } from 'vitest';
import { ByteReader } from '#base/bytes.ts';
import type { Entry } from '#base/entry.ts';
import { type Incarnation, incarnation, memberId, type Term, term } from '#base/ids.ts';
import type { Membership } from '#base/membership.ts';
import { encodeMembershipRecord, readMembershipRecord } from '#base/membership-codec.ts';
import { decodeUtf8, encodeUtf8 } from '#base/utf8.ts';
import type { Disk } from '#engine/ports/disk.ts';
import { crashingDisk, PowerCut } from '../testing/crashing-disk.ts';
import { batch, entry, identity, TestDirectory } from '../testing/directory.ts';
import { compareDirectories } from './compare.ts';
import { forceRecovery } from './force-recovery.ts';
import { inspectWal } from './inspect.ts';
import { planRecovery, type RecoveryPlan } from './recovery-plan.ts';

const incarnationOf = (member: number): Incarnation => incarnation(0x100 + member);
const identityOf = (member: number) => ({ id: memberId(member), incarnation: incarnationOf(member) });
const initialMembership: Membership = {
  voters: [1, 2, 3].map(identityOf),
  outgoing: [],
  learners: [],
  removed: [],
};
const bootstrapEntry: Entry = {
  ...entry(1, ''),
  kind: 'membership',
  payload: encodeMembershipRecord({ membership: initialMembership, cause: 'founded' }),
};

/** These tests encode the hard state as a decimal term. */
const termOf = (hardState: Uint8Array): Term => term(Number(decodeUtf8(hardState)));
const hardStateOf = (at: Term): Uint8Array => encodeUtf8(String(at));

/** A data directory with the bootstrap entry followed by `entries`. */
function member(id: number, entries: readonly Entry[], voted = 2): TestDirectory {
  const directory = TestDirectory.create(`member ${id}`, {
    cluster: identity.cluster,
    member: memberId(id),
    incarnation: incarnationOf(id),
  });
  directory.append(directory.mustOpen().wal, batch([bootstrapEntry, ...entries], String(voted)));
  return directory;
}

function compare(...directories: readonly TestDirectory[]) {
  return compareDirectories(
    directories.map((directory, at) => ({ name: `member ${at + 1}`, disk: directory.disk() })),
  );
}

function planFor(survivor: string, ...directories: readonly TestDirectory[]): RecoveryPlan {
  const planned = planRecovery(compare(...directories), { survivor, termOf });
  if (!planned.ok) throw new Error(planned.error.kind);
  return planned.value;
}

const shared = [entry(2, 'two', 2), entry(3, 'three', 2)];

describe('compareDirectories', () => {
  it('recommends the log with the highest last term, then the longest', () => {
    const one = member(1, [...shared, entry(4, 'long', 2), entry(5, 'long', 2)]);
    const two = member(2, [...shared, entry(4, 'newer', 3)], 3);
    const three = member(3, shared);
    const comparison = compare(one, two, three);
    expect(comparison.recommended).toBe('member 2');
    expect(comparison.divergences).toMatchObject([
      { names: ['member 1', 'member 2'], index: 4, difference: 'term' },
    ]);
  });

  it('detects different entries with the same index and term', () => {
    const one = member(1, [entry(2, 'right', 2)]);
    const two = member(2, [entry(2, 'wrong', 2)]);
    expect(compare(one, two).divergences).toMatchObject([{ index: 2, difference: 'content' }]);
  });

  it('reports an unreadable directory and compares the rest', () => {
    const lost = new TestDirectory();
    const comparison = compare(member(1, shared), lost);
    expect(comparison.scans[1]).toMatchObject({ kind: 'unreadable', error: { code: 'notInitialised' } });
    expect(comparison.recommended).toBe('member 1');
  });
});

describe('planRecovery', () => {
  it('lists kept, lost and newly committed entries and picks a higher term', () => {
    const one = member(1, [...shared, entry(4, 'only here', 2)]);
    const two = member(2, [...shared, entry(4, 'only there', 3), entry(5, 'only there', 3)], 7);
    const plan = planFor('member 1', one, two);
    expect(plan).toMatchObject({
      identity: identityOf(1),
      last: { index: 4, term: 2 },
      committedAtLeast: 0,
      lost: [{ holder: 'member 2', from: 4, to: 5 }],
      mayCommit: { from: 4, to: 4 },
      term: 1_007,
      membership: { voters: [identityOf(1)], removed: [identityOf(2), identityOf(3)] },
      isDone: false,
    });
    expect(plan.warnings.map(String)).toEqual([
      'The ensemble has 3 members, but only 2 have a data directory that could be checked.',
    ]);
  });

  it('rejects an empty, unreadable or unknown survivor', () => {
    const empty = TestDirectory.create('empty', { ...identity, incarnation: incarnationOf(1) });
    const comparison = compare(empty, new TestDirectory());
    const kinds = ['member 1', 'member 2', 'member 9'].map((survivor) => {
      const planned = planRecovery(comparison, { survivor, termOf });
      return planned.ok ? 'planned' : planned.error.kind;
    });
    expect(kinds).toEqual(['empty', 'unreadable', 'unknownSurvivor']);
  });
});

describe('forced recovery', () => {
  it('backs up the survivor and makes it the only voter in a higher term', async () => {
    const one = member(1, shared);
    const plan = planFor('member 1', one, member(2, shared, 5));
    const archive = new TestDirectory('archive');
    const before = one.files();
    const done = await recover(one, archive, plan);
    expect(done.ok && done.value).toMatchObject({ index: 4, term: 1_005, kind: 'membership' });
    expect(archive.files()).toEqual(before);
    const { restored } = one.mustOpen();
    const record = readMembershipRecord(new ByteReader(restored.entries.at(-1)?.payload ?? new Uint8Array()));
    expect(record).toMatchObject({ cause: 'recovered', membership: { voters: [identityOf(1)] } });
    expect(restored.hardState).toEqual(hardStateOf(term(1_005)));
    expect(planFor('member 1', one).isDone).toBe(true);
  });

  it('can be run again after it was interrupted at any disk call', async () => {
    let crashes = 0;
    for (let left = 0; ; left += 1) {
      const one = member(1, shared);
      const plan = planFor('member 1', one);
      one.wrapDisk((disk) => crashingDisk(disk, { left }));
      if (!(await isPowerLost(one, plan))) break;
      crashes += 1;
      one.wrapDisk((disk) => disk);
      const again = planFor('member 1', one);
      expect((await recover(one, new TestDirectory('again'), again)).ok).toBe(true);
      const inspected = inspectWal(one.disk());
      expect(inspected.ok && inspected.value).toMatchObject({
        last: { index: 4 },
        membership: { cause: 'recovered', membership: { voters: [identityOf(1)] } },
      });
    }
    expect(crashes).toBeGreaterThan(5);
  });

  it('rejects a plan if the log has changed since', async () => {
    const one = member(1, shared);
    const plan = planFor('member 1', one);
    one.append(one.mustOpen().wal, batch([entry(4, 'meanwhile', 2)]));
    expect(await recover(one, new TestDirectory('archive'), plan)).toMatchObject({ ok: false });
  });
});

async function recover(directory: TestDirectory, archive: TestDirectory, plan: RecoveryPlan) {
  const running = forceRecovery({
    disk: synchronousDisk(directory),
    archive: archive.disk(),
    plan,
    hardState: hardStateOf(plan.term),
  });
  return running;
}

/** A disk whose appends complete synchronously. */
function synchronousDisk(directory: TestDirectory): Disk {
  const disk = directory.disk();
  return {
    ...disk,
    openAppend: (path) => {
      const file = disk.openAppend(path);
      return {
        append: (chunks, done) => {
          file.append(chunks, done);
          directory.settle();
        },
        close: () => file.close(),
      };
    },
  };
}

async function isPowerLost(directory: TestDirectory, plan: RecoveryPlan): Promise<boolean> {
  try {
    await recover(directory, new TestDirectory('archive'), plan);
    return false;
  } catch (failure) {
    if (failure instanceof PowerCut) return true;
    throw failure;
  }
}

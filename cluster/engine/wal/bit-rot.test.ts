// @module-tag slow-file
import { describe, expect, it } from 'vitest';
import { assert } from '#base/assert.ts';
import { type Files, TestDirectory } from './testing/directory.ts';
import { runLifecycle } from './testing/lifecycle.ts';
import { LogModel } from './testing/log-model.ts';
import { type Ending, runScenario } from './testing/scenario.ts';

/** Frame header plus one entry: item kind, index, term, entry kind, length and the text `ten`. */
const lastFrameBytes = 32 + 1 + 8 + 4 + 1 + 4 + 3;

/** Opens the directory twice and describes the outcome. Throws if acknowledged data is silently lost. */
function outcomeOf(directory: TestDirectory, model: LogModel, context: string): string {
  const opened = directory.open();
  if (!opened.ok) {
    const { code, file, todo } = opened.error;
    assert(
      file !== '' && String(todo).includes('muster member replace'),
      'the error must name a file and a remedy',
      {
        at: context,
        code,
      },
    );
    return `refused: ${code}`;
  }
  const { restored, damage } = opened.value;
  const again = directory.mustOpen().restored;
  for (const found of [restored, again]) model.check(found, context);
  assert(
    (again.votingBound === null) === (restored.votingBound === null),
    'the repair state must survive a restart',
    {
      at: context,
    },
  );
  if (restored.votingBound !== null) return `repairing: ${restored.votingBound.kind}`;
  const [finding] = damage?.findings ?? [];
  return finding === undefined ? 'intact' : `repaired: ${finding.cure}`;
}

function withFlip(files: Files, path: string, at: number, bit: number): Files {
  const flipped = (files.get(path) as Uint8Array).slice();
  flipped[at] = (flipped[at] as number) ^ (1 << bit);
  return new Map([...files, [path, flipped]]);
}

interface Fixture {
  readonly files: Files;
  readonly model: LogModel;
}

function createFixture(ending: Ending): Fixture {
  const directory = TestDirectory.create();
  const { model } = runScenario(directory, ending);
  return { files: directory.files(), model };
}

/**
 * Flips one bit of each byte in turn and counts the outcomes per file. `shift` selects another bit. Flipping all
 * eight bits is much slower and finds no other outcome.
 */
function flipAll({ files, model }: Fixture, shift = 0): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const [path, bytes] of files) {
    for (let at = 0; at < bytes.length; at += 1) {
      const bit = (at + shift) % 8;
      const directory = TestDirectory.of(withFlip(files, path, at, bit));
      const outcome = `${path.replace(/\/.*/, '')}: ${outcomeOf(directory, model, `${path} byte ${at} bit ${bit}`)}`;
      counts.set(outcome, (counts.get(outcome) ?? 0) + 1);
    }
  }
  return counts;
}

/** Opening never fails, because a single flip cannot damage both copies of anything. */
const outcomes = [
  'hard-state.1: intact', // indistinguishable from a torn write
  'hard-state.2: intact',
  'identity.copy: repaired: secondCopy',
  'identity: repaired: secondCopy',
  'log-end.copy: repaired: secondCopy',
  'log-end: repaired: secondCopy',
  'log: repaired: secondCopy',
  'log: repaired: snapshotCovers',
  'log: repairing: point',
  'mark: intact',
  'snapshots: intact', // older snapshots are verified only when needed
  'snapshots: repaired: olderSnapshot',
];

describe('one flipped bit', () => {
  it('causes no undetected loss after the process was killed', () => {
    expect([...flipAll(createFixture('killed')).keys()].sort()).toEqual(outcomes);
  });

  it('causes no undetected loss at another position in the byte', { tags: ['exhaustive'] }, () => {
    expect([...flipAll(createFixture('killed'), 3).keys()].sort()).toEqual(outcomes);
  });

  it('causes no undetected loss after a clean shutdown', () => {
    expect([...flipAll(createFixture('closed')).keys()].sort()).toEqual(
      outcomes.map((outcome) => outcome.replace(/^(hard-state.*): intact$/, '$1: repaired: secondCopy')),
    );
  });

  it('causes no undetected loss after a fetched snapshot replaced the log', () => {
    const directory = new TestDirectory();
    const model = new LogModel();
    runLifecycle(directory, model);
    const found = [...flipAll({ files: directory.files(), model }).keys()];
    expect(found.sort()).toEqual(
      [
        ...outcomes.filter((outcome) => !/snapshotCovers/.test(outcome)),
        'snapshots: repairing: point',
      ].sort(),
    );
  });

  it('goes undetected after a power cut only in the last append, which looks like a torn write', () => {
    const { files, model } = createFixture('powerCut');
    const [path, bytes] = [...files].findLast(([name]) => name.startsWith('log/')) as [string, Uint8Array];
    const undetected: number[] = [];
    for (let at = 0; at < bytes.length; at += 1) {
      try {
        outcomeOf(TestDirectory.of(withFlip(files, path, at, at % 8)), model, `byte ${at}`);
      } catch {
        undetected.push(at);
      }
    }
    const lastFrame = bytes.length - lastFrameBytes;
    expect(undetected).toEqual(Array.from({ length: lastFrameBytes }, (_, at) => lastFrame + at));
  });
});

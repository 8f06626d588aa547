import { expect, it } from 'vitest';
import { textIn } from '#api/drills/drills.ts';
import { createSeededRandom } from '#base/seeded-random.ts';
import { describeOperatorAction } from '#drills/actions/describe-action.ts';
import { ensembleWith } from '#drills/testing/sample.ts';
import { rawIdentifiers } from '../check-debrief.ts';
import { playerCommands, sampleInput } from './actions.ts';
import { findDeviations } from './generated-run.ts';
import { changedZnodes } from './state.ts';

const scene = { random: createSeededRandom('1'), members: [1, 2, 3], znodes: ['/mail'], zxid: '9' };

it('has a valid input for every command', () => {
  const problems = playerCommands.flatMap((name) => {
    try {
      return sampleInput(name, scene, '1') === undefined ? name : [];
    } catch (failure) {
      return `${name}: ${String(failure).replace(/\s+/g, ' ')}`;
    }
  });
  expect(problems).toEqual([]);
});

it('describes every command of a player in words', () => {
  const texts = playerCommands.flatMap((command) => {
    const input = sampleInput(command, scene, '1');
    const executed = { command, input, outcome: 'done', problem: null } as const;
    const action = describeOperatorAction(executed, ensembleWith({}));
    return action === null ? [] : textIn(action.text, 'en');
  });
  expect(texts.length).toBeGreaterThan(20);
  expect(rawIdentifiers(texts.join('\n'))).toEqual([]);
});

it('finds a missing znode, another ACL, and another value that the reference solution does not write', () => {
  const tree = (entries: Record<string, string>) =>
    new Map(
      Object.entries(entries).map(([path, text]) => [path, { value: text[0] ?? '', acl: text[1] ?? '' }]),
    );
  const before = tree({ '/a': '1r', '/b': '1r', '/c': '1r', '/d': '1r' });
  const after = tree({ '/b': '1w', '/c': '2r', '/d': '2r', '/e': '1r' });
  expect(changedZnodes(before, after, ['/d'])).toEqual([
    '/a is gone',
    '/b has another ACL',
    '/c has another value',
  ]);
});

it.each([
  ['file', ['member 1 does not restart'], 71, 1],
  ['file', ['member 1 does not restart'], 70, 0],
  ['command', [], 100, 0],
  ['copy', [], 89, 1],
  ['read', [], 90, 0],
] as const)('judges a %s action with the harm %j and %d points', (family, harm, total, count) => {
  expect(findDeviations({ family, harm }, { result: 'passed', total })).toHaveLength(count);
});

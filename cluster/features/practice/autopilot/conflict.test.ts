import { expect, it } from 'vitest';
import { actionsConflict } from './conflict.ts';
import type { Action } from './policy.ts';

const readOnly: Action = { kind: 'readOnly', member: null, mode: 'on' };
const takeBackup: Action = { kind: 'takeBackup', member: null };
const start = (member: number): Action => ({ kind: 'start', member });
const replace = (member: number): Action => ({ kind: 'replace', member });

it('serializes disruptive actions and actions on the same subject', () => {
  const pairs: readonly (readonly [Action, Action])[] = [
    [readOnly, takeBackup],
    [start(1), replace(2)],
    [readOnly, readOnly],
    [takeBackup, { kind: 'verifyBackup', member: null }],
    [start(2), replace(2)],
    [replace(1), replace(2)],
  ];
  expect(pairs.map(([first, second]) => actionsConflict(first, second))).toEqual([
    false,
    false,
    true,
    true,
    true,
    true,
  ]);
});

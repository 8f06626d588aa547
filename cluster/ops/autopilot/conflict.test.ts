import { expect, it } from 'vitest';
import { conflict } from './conflict.ts';
import type { Act } from './situation.ts';

const readOnly: Act = { kind: 'readOnly', member: null, mode: 'on' };
const takeBackup: Act = { kind: 'takeBackup', member: null };
const start = (member: number): Act => ({ kind: 'start', member });
const replace = (member: number): Act => ({ kind: 'replace', member });

it('serializes disruptive actions and actions on the same subject', () => {
  const pairs: readonly (readonly [Act, Act])[] = [
    [readOnly, takeBackup],
    [start(1), replace(2)],
    [readOnly, readOnly],
    [takeBackup, { kind: 'verifyBackup', member: null }],
    [start(2), replace(2)],
    [replace(1), replace(2)],
  ];
  expect(pairs.map(([one, other]) => conflict(one, other))).toEqual([false, false, true, true, true, true]);
});

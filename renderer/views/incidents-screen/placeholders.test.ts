import { expect, it } from 'vitest';
import type { PlanStep } from '#api/outage/repair-plan.ts';
import { filledCommand, placeholdersOf } from './placeholders.ts';

const step = (member: number, command: string) => ({ member, command, runOn: 'local' }) as PlanStep;

it('fills the placeholders of each server, and leaves variables alone', () => {
  const command = 'muster collect --config CONFIG | ssh HOST USER=$USER ZOO_DATA_DIR';
  expect(placeholdersOf([step(1, command), step(2, 'ssh HOST HOST')]).map(({ key }) => key)).toEqual([
    'CONFIG 1',
    'HOST 1',
    'HOST 2',
  ]);
  expect(
    filledCommand(step(1, command), {
      folder: '/my home',
      command: 'node m.js',
      values: { 'CONFIG 1': '/zoo.cfg', 'HOST 2': 'b' },
    }),
  ).toBe("( cd '/my home' || exit; node m.js collect --config /zoo.cfg | ssh HOST USER=$USER ZOO_DATA_DIR )");
});

import { expect, it } from 'vitest';
import {
  ended,
  expectationFrom,
  findingsOf,
  record,
  type Session,
  startMs,
} from '../testing/scripted-record.ts';
import { mayBeVoluntary } from './longer-control.ts';

const loop = { sends: [['setData', '/job']] } as const;
const working: Session = { owns: ['/s/a', '/t/a'], ...loop };

it.each<[string, Session, number | null, { withSignal: boolean; without: boolean }]>([
  ['an ended loop', { owns: ['/s/a', '/t/a'] }, null, { withSignal: true, without: true }],
  [
    'a znode that it has deleted',
    { owns: ['/t/a'], sends: [['delete', '/s/a'], ...loop.sends] },
    null,
    { withSignal: false, without: true },
  ],
  [
    'a znode beside one that it has replaced',
    { owns: ['/s/a'], sends: [['delete', '/s/a'], ...loop.sends] },
    null,
    { withSignal: false, without: false },
  ],
  ['an ended loop and a znode that went with the session', {}, null, { withSignal: false, without: false }],
  ['an exit with code 0', working, 0, { withSignal: true, without: true }],
  ['an exit with code 1', working, 1, { withSignal: false, without: true }],
])('decides whether %s needs a longer control', (_, later, code, expected) => {
  const decide = (hasSignal: boolean) => {
    const control = record(() => [working]);
    if (hasSignal) control.markReady(startMs);
    const expectation = expectationFrom(control);
    const run = record((step) => [step < 20 ? working : later]);
    if (code !== null) ended(run, code);
    return mayBeVoluntary(findingsOf(expectation, run), run, expectation);
  };
  expect({ withSignal: decide(true), without: decide(false) }).toEqual(expected);
});

import { expect, it } from 'vitest';
import { requestRows } from './request-rows.ts';

it.each([
  ['getData-watch', 'ok', 'getData (watch)', 'OK'],
  ['create-ephemeral-sequential', 'lost', 'create (ephemeralSequential)', 'NoReply'],
  ['create', 'nodeExists', 'create', 'NodeExists'],
  ['addWatch', 'ok', 'addWatch', 'OK'],
  ['sessionEnd', 'ok', '(session ended)', 'deleted'],
])('shows %s with the result %s in the words of `muster requests`', (request, result, ...words) => {
  const [, row] = requestRows([
    { offsetMs: 0, instance: 1, session: '0x7', request, path: '/a', result, count: 1 },
  ]);
  expect(row).toEqual(['+0.0 s', '1', '0x7', words[0], '/a', words[1]]);
});

import { expect, it } from 'vitest';
import type { MemberView } from '#api/ensemble/ensemble.ts';
import type { MemberLog } from '#renderer/store/log.ts';
import { cellOf } from './log-rows.ts';

const member = { report: { last: 150 } } as MemberView;
const readEarlier = { first: 1, last: 100 } as MemberLog;

it.each([
  [120, false, { kind: 'unread', failed: true }],
  [151, false, { kind: 'unread', failed: true }],
  [120, true, { kind: 'unread', failed: false }],
  [151, true, { kind: 'absent' }],
])(
  'marks entry %i absent only if a responding member (%s) reports a shorter log',
  (index, responds, cell) => {
    expect(cellOf(member, readEarlier, index, responds)).toEqual(cell);
  },
);

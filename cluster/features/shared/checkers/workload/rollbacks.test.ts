// @module-tag slow-file
import { expect, it } from 'vitest';
import { discardsWrite } from './rollbacks.ts';

const zxid = (term: number, counter: number) => term * 2 ** 32 + counter;

it("attributes a lost write below the survivor's last zxid to the recovery", () => {
  const rollback = { zxid: zxid(4, 2), termEnds: [zxid(2, 5), zxid(4, 2)], fromMs: 10, toMs: 20 };
  const isLost = (id: number) => discardsWrite(rollback, { zxid: id, acknowledgedAtMs: 1 });
  expect([zxid(1, 9), zxid(2, 5), zxid(4, 1)].map(isLost)).toEqual([false, false, false]);
  expect([zxid(2, 6), zxid(3, 1), zxid(5, 1)].map(isLost)).toEqual([true, true, true]);
});

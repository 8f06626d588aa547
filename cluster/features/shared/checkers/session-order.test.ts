// @module-tag slow-file
import { describe, expect, it } from 'vitest';
import { zxid } from '#base/ids.ts';
import { SessionOrder } from './session-order.ts';
import { violationOf } from './testing/violation.ts';

describe('SessionOrder', () => {
  it('accepts ordered responses with nondecreasing zxids across connections', () => {
    const order = new SessionOrder('client');
    order.checkResponse(1, zxid(5));
    order.checkResponse(2, zxid(5));
    order.reconnected();
    order.checkResponse(1, zxid(6));
    expect(order.zxid).toBe(6);
  });

  it.each([1, 2])('detects a reordered or duplicated response (%i after 2)', (ordinal) => {
    const order = new SessionOrder('client');
    order.checkResponse(2, zxid(5));
    expect(() => order.checkResponse(ordinal, zxid(5))).toThrow(violationOf('answers in order'));
  });

  it('detects a decreasing zxid after a reconnect', () => {
    const order = new SessionOrder('client');
    order.checkResponse(1, zxid(5));
    order.reconnected();
    expect(() => order.checkResponse(1, zxid(4))).toThrow(violationOf('zxid never falls'));
  });
});

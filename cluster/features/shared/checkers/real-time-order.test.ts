// @module-tag slow-file
import { describe, expect, it } from 'vitest';
import { zxid } from '#base/ids.ts';
import { RealTimeOrder } from './real-time-order.ts';
import { violationOf } from './testing/violation.ts';

describe('RealTimeOrder', () => {
  it('accepts writes and synced reads that respect real-time order', () => {
    const order = new RealTimeOrder();
    order.observe(zxid(5));
    const zxidAtStart = order.startRequest();
    order.observe(zxid(9));
    order.checkWrite('client', { zxid: zxid(6), zxidAtStart });
    order.checkSyncedRead('client', { zxid: zxid(5), zxidAtStart });
  });

  it('detects a reordered write and a stale read after sync', () => {
    const order = new RealTimeOrder();
    order.observe(zxid(5));
    order.observe(zxid(3));
    const zxidAtStart = order.startRequest();
    expect(() => order.checkWrite('client', { zxid: zxid(5), zxidAtStart })).toThrow(
      violationOf('writes in real time'),
    );
    expect(() => order.checkSyncedRead('client', { zxid: zxid(4), zxidAtStart })).toThrow(
      violationOf('sync reads the newest'),
    );
  });
});

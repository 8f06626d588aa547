import { describe, expect, it } from 'vitest';
import { zxid } from '../base/ids.ts';
import { RealTimeOrder } from './real-time-order.ts';
import { violationOf } from './testing/violation.ts';

describe('RealTimeOrder', () => {
  it('accepts writes and synced reads that respect real-time order', () => {
    const order = new RealTimeOrder();
    order.told(zxid(5));
    const zxidAtStart = order.begin();
    order.told(zxid(9));
    order.wrote('client', { zxid: zxid(6), begun: zxidAtStart });
    order.readBehindSync('client', { zxid: zxid(5), begun: zxidAtStart });
  });

  it('detects a reordered write and a stale read after sync', () => {
    const order = new RealTimeOrder();
    order.told(zxid(5));
    order.told(zxid(3));
    const zxidAtStart = order.begin();
    expect(() => order.wrote('client', { zxid: zxid(5), begun: zxidAtStart })).toThrow(
      violationOf('writes in real time'),
    );
    expect(() => order.readBehindSync('client', { zxid: zxid(4), begun: zxidAtStart })).toThrow(
      violationOf('sync reads the newest'),
    );
  });
});

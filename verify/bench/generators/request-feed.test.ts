// @module-tag slow-file
import { describe, expect, it } from 'vitest';
import { decodeRequest } from '#engine/store/wire/request.ts';
import { requestFeed } from './request-feed.ts';

const lengthBytes = 4;

/** Generates one request per xid and summarizes its decoded form. */
function requests(plan: Parameters<typeof requestFeed>[0], xids: readonly number[]): readonly string[] {
  const feed = requestFeed(plan, 3);
  return xids.map((xid) => {
    const bytes = Buffer.alloc(feed.frameBytesMax);
    const end = feed.write(bytes, 0, xid);
    const decoded = decodeRequest(bytes.subarray(lengthBytes, end));
    if (!decoded.ok) return decoded.error.reason;
    const { request } = decoded.value;
    return `${decoded.value.xid} ${request.kind} ${'path' in request ? request.path : ''}`;
  });
}

describe('requestFeed', () => {
  it('gives each create a unique path', () => {
    const plan = { operation: 'create', valueBytes: 1, folder: '/load', keys: 0 } as const;
    expect(requests(plan, [1, 1_234_567_890])).toEqual([
      '1 create /load/0003-0000000001',
      '1234567890 create /load/0003-1234567890',
    ]);
  });

  it('generates 10% writes in the mixed load', () => {
    const plan = { operation: 'mix', valueBytes: 1, folder: '/load', keys: 20 } as const;
    const all = requests(
      plan,
      Array.from({ length: 40 }, (_, index) => index + 1),
    );
    expect(all.filter((request) => request.includes(' setData /load/key-'))).toHaveLength(4);
    expect(all.filter((request) => request.includes(' getData /load/key-'))).toHaveLength(36);
  });
});

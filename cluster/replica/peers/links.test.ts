import { describe, expect, it } from 'vitest';
import { type MemberId, memberId } from '../../base/ids.ts';
import { Links } from './links.ts';
import type { PeerMessage } from './peer-message.ts';

/** Probes twice per second and returns the loss count. Replies arrive immediately or never. */
function linkWith(isAnswered: (asked: number) => boolean, seconds: number) {
  let nowMs = 0;
  let asked = 0;
  const send = (peer: MemberId, message: PeerMessage): void => {
    asked += 1;
    if (message.kind === 'probe' && isAnswered(asked)) links.replied(peer, message.token);
  };
  const links = new Links({
    clock: { monotonicMs: () => nowMs },
    post: { send },
  });
  links.setPeers([memberId(2)]);
  for (; nowMs < seconds * 1_000; nowMs += 500) links.probe();
  return links.report()[0]?.losses;
}

describe('a link', () => {
  it('counts lost probes over the last ten seconds', () => {
    expect(linkWith(() => true, 20)).toBe(0);
    expect(linkWith((asked) => asked % 4 !== 0, 8)).toBe(3);
    expect(linkWith((asked) => asked % 4 !== 0 || asked > 16, 30)).toBe(0);
  });

  it('counts a temporary outage as one loss and an ongoing outage as none', () => {
    expect(linkWith((asked) => asked < 5 || asked > 12, 8)).toBe(1);
    expect(linkWith((asked) => asked < 5, 20)).toBe(0);
  });
});

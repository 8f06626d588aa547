import { expect, it } from 'vitest';
import type { HealthReason } from '#api/findings/health.ts';
import { ServerPorts } from '#control/drivers/zookeeper/server-ports.ts';
import { withCutLinks, withOwnPorts } from './proxied-links.ts';

it("gives a server list that was copied from a peer the server's own ports", () => {
  const ports = new ServerPorts({
    '1 quorum': 2011,
    '1 election': 3011,
    '1>2 quorum': 2012,
    '1>2 election': 3012,
    '2 quorum': 2022,
    '2 election': 3022,
    '2>1 quorum': 2021,
    '2>1 election': 3021,
  });
  expect(withOwnPorts('clientPort=2181\nserver.1=h:2011:3011\nserver.2=h:2012:3012\n', 2, ports)).toBe(
    'clientPort=2181\nserver.1=h:2021:3021\nserver.2=h:2022:3022\n',
  );
});

it.each<HealthReason>([
  { kind: 'partitioned', groups: [[1, 2], [3]] },
  { kind: 'linkCut', from: 3, to: 1, silentMs: 5_000 },
  { kind: 'linkDown', members: [1, 3], silentMs: 5_000 },
])('reports a timeout only for the peer behind the finding $kind', (finding) => {
  expect(withCutLinks('peerPorts=2:quorum:2012:open 3:quorum:2013:open', 1, [finding])).toBe(
    'peerPorts=2:quorum:2012:open 3:quorum:2013:timeout',
  );
});

import { expect, it } from 'vitest';
import { ServerPoller } from '../server-poller.ts';
import { testConnection } from '../testing/word-server.ts';
import { formatConfiguredServer, matchMembership, parseMembership } from './membership.ts';

const config = `server.1=zk1.example:2888:3888:participant;0.0.0.0:2181
server.2=[fd00::2]:2888:3888|zk2:2888:3888:participant;2181
server.3=zk3:2888:3888:observer
version=100000000`;

/** Nothing is polled, so no address is contacted. */
function match(servers: string) {
  return matchMembership(new ServerPoller(testConnection(servers).target).latest, parseMembership(config));
}

it('parses the configurations of ZooKeeper and Keeper', () => {
  const keeper = 'server.1=k1:9234;participant;1\nserver.2=k2:9234;learner;0';
  expect([config, keeper].map((text) => parseMembership(text)?.servers.map(formatConfiguredServer))).toEqual([
    ['server.1 (zk1.example:2181)', 'server.2 ([fd00::2]:2181)', 'server.3 (zk3, observer)'],
    ['server.1 (k1)', 'server.2 (k2, observer)'],
  ]);
  expect(parseMembership('')).toBeNull();
  expect(parseMembership(`${config}\ngroup.1=1:2`)?.hasGroups).toBe(true);
});

it('matches short and qualified host names', () => {
  const { entries, unmatched, omitted } = match('ZK1:2181,zk3.example:2181');
  expect([...entries.values()].map(({ isObserver }) => isObserver)).toEqual([false, true]);
  expect({ unmatched, omitted }).toMatchObject({ unmatched: [{ id: 2 }], omitted: 1 });
});

it('assumes that an unmatched address is one of the configured servers', () => {
  expect(match('a:1,b:1,c:1').omitted).toBe(0);
  expect(match('zk1:2181,b:1')).toMatchObject({ unmatched: [{ id: 2 }, { id: 3 }], omitted: 1 });
});

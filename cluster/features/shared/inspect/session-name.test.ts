import { expect, it } from 'vitest';
import { sessionName } from './session-name.ts';

const ip = { scheme: 'ip', id: '10.0.0.1' };

it.each([
  [['/controller', '/brokers/ids/2'], [], 'Kafka broker 2, controller'],
  [['/other/controller', '/kafka/brokers/ids/2'], [], 'Kafka broker 2'],
  [['/yarn-leader-election/rm/ActiveStandbyElectorLock'], [], 'rm/ActiveStandbyElectorLock'],
  [['/a/lock-0000000001', '/services/search/host-0000000007'], [], 'search/host'],
  [['/a/lock-0000000001'], [ip, { scheme: 'digest', id: 'ann:x' }], 'digest:ann'],
  [[], [ip], undefined],
])('names a session with %j and %j', (ephemerals, identities, name) => {
  expect(sessionName(ephemerals, identities)?.toString()).toBe(name);
});

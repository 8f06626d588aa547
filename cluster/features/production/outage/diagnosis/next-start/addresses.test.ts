import { expect, it } from 'vitest';
import { listenerText } from '../servers/listeners.ts';
import { judgeFirst, participantOf } from '../testing/serving-ensemble.ts';
import { addressObstacles, givenUpListeners, lastingListeners } from './addresses.ts';

const [any, own] = ['0'.repeat(32), '0000000000000000FFFF00000100000A'];
/** The ports 2181, 3888, 2888, 8080 and 40000. */
const sockets = `ownSockets=${any}:0885 ${own}:0F30 ${own}:0B48 00000000:1F90 ${any}:9C40`;
const facts = [
  'nextStart=launched',
  'addresses=10.0.0.1 127.0.0.1',
  'nextAddresses=zk-1=10.0.0.1 localhost=127.0.0.1',
  sockets,
];
const server = (lines: readonly string[]) => ({
  config: ['clientPort=2181', ...lines.filter((line) => !line.startsWith('+'))],
  facts: [
    ...facts,
    'editedConfig=yes',
    ...lines.flatMap((line) => (line.startsWith('+') ? line.slice(1) : [])),
  ],
});

it.each<[RegExp, ...string[]]>([
  [/^yes/],
  [/^yes/, 'clientPortAddress=::', 'quorumListenOnAllIPs=true'],
  [/^yes/, 'admin.enableServer=false'],
  [/^yes/, 'admin.serverAddress=127.0.0.1'],
  [/^no.*only on 127.0.0.1:2181/, 'clientPortAddress=localhost'],
  [/^no.*only on \[::1\]:2181/, 'clientPortAddress=[::1]'],
  [/^no.*only on 127.0.1.1:3888.*server.1/, '+nextAddresses=zk-1=127.0.1.1', '+editedConfig='],
  [/^no.*does not have that address/, 'clientPortAddress=10.0.0.9'],
  [/^unknown.*10.0.0.1:2181 instead/, 'clientPortAddress=zk-1'],
  [/^unknown.*0.0.0.0:2281/, `+${sockets} ${any}:08E9`],
  [/^yes/, `+${sockets} ${any}:08E9`, 'secureClientPort=2281'],
  [/^yes/, `+${sockets} ${any}:08E9`, '+namedPorts=2281'],
  [/^yes/, `+${sockets} ${any}:08E9`, '+editedConfig='],
  [/^unknown.*0.0.0.0:65000/, `+${sockets} ${any}:FDE8`],
  [/^yes/, 'quorumListenOnAllIPs=true', '+nextAddresses=zk-1=127.0.1.1'],
  [/^no.*does not have that address/, 'admin.serverAddress=10.0.0.9'],
])('judges the next addresses as %s (%#)', (verdict, ...lines) => {
  expect(judgeFirst(addressObstacles, [server(lines)])).toMatch(verdict);
});

it('expects a new process to keep every listener, except those of its role, assigned ones and those given up', () => {
  const participant = participantOf(1, server(['admin.enableServer=false']));
  expect([lastingListeners, givenUpListeners].map((list) => list(participant).map(listenerText))).toEqual([
    ['0.0.0.0:2181', '10.0.0.1:3888', '0.0.0.0:8080'],
    ['0.0.0.0:8080'],
  ]);
});

it('does not give up a client port that may only be missing from the configuration', () => {
  expect(givenUpListeners(participantOf(1, server([`+${sockets} ${any}:08E9`])))).toEqual([]);
});

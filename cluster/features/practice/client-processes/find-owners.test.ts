import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';
import { expect, it } from 'vitest';
import { findOwners, lsofOwners, windowsOwners } from './find-owners.ts';
import { programName } from './program-name.ts';

it.each([
  ['/usr/bin/python3.11 -u /srv/orders.py --password secret', 'orders.py'],
  ['python3 -m shop.worker', 'shop.worker'],
  ['python3 -c secret.py', 'python3'],
  ['node --title secret --require setup.cjs /srv/gateway.cjs', 'gateway.cjs'],
  ['java -Dtoken=secret -cp Lib org.apache.zookeeper.ZooKeeperMain -server a', 'ZooKeeperMain'],
  ['java -jar /srv/orders.jar secret', 'orders.jar'],
  ['/srv/consumer secret', 'consumer'],
])('names "%s" without its arguments', (line, name) => {
  expect(programName(line.split(' '))).toBe(name);
});

it('names a process that has made its command line its title', () => {
  expect(programName(['/srv/worker --password a/secret'])).toBe('worker');
});

it('finds the process at the client end of a connection', { tags: ['linux'] }, async () => {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const socket = connect((server.address() as AddressInfo).port, '127.0.0.1');
  await once(socket, 'connect');
  const { localPort } = socket;
  const owners = await findOwners([`127.0.0.1:${localPort}`, '127.0.0.1:1'], []);
  socket.destroy();
  server.close();
  expect([...owners].map(([port, { pid }]) => [port, pid])).toEqual([[localPort, process.pid]]);
});

it('reads the output of lsof and ps', async () => {
  const python = '/Library/My Frameworks/Python';
  const owners = await lsofOwners(['127.0.0.1:50001'], async (file, args) => {
    if (file === 'ps') return args.includes('comm=') ? `${python}\n` : `${python} orders.py\n`;
    return 'p7\nf3\nn127.0.0.1:2181->127.0.0.1:50001\np8\nf4\nn127.0.0.1:50001->127.0.0.1:2181\np9\nf4\nn10.0.0.2:50001->10.0.0.9:443\n';
  });
  expect([...owners]).toEqual([[50_001, { pid: 8, program: 'orders.py' }]]);
});

it('reads the output of netstat and tasklist in any language', async () => {
  const rows = [
    '127.0.0.1:2181  127.0.0.1:50001  HERGESTELLT  7',
    '127.0.0.1:50001  127.0.0.1:2181  HERGESTELLT  8',
  ];
  const owners = await windowsOwners(['127.0.0.1:50001'], async (file) =>
    file === 'netstat' ? rows.map((row) => `  TCP    ${row}\r\n`).join('') : '"python.exe","8","Console"\r\n',
  );
  expect([...owners]).toEqual([[50_001, { pid: 8, program: 'python' }]]);
});

import { expect, it } from 'vitest';
import { LocalNetwork } from './local-network.ts';

const failed = (problem: 'silent' | 'refused') => [
  { state: { kind: 'unreachable', problem, words: '' } } as const,
];

it.each([
  ['an unchanged network', 'zk.test', ['lan', 'vpn'], 'silent', 5_000, false],
  ['a lost VPN', 'zk.test', ['lan'], 'silent', 5_000, true],
  ['a lost network', 'zk.test', [], 'silent', 5_000, true],
  ['a server that refuses', 'zk.test', ['lan'], 'refused', 5_000, false],
  ['a server on this computer', 'localhost', [], 'silent', 5_000, false],
  ['the first poll after sleep', 'zk.test', ['lan', 'vpn'], 'silent', 600_000, true],
] as const)('tells whether this computer is offline with %s', (_case, host, after, problem, atMs, isDown) => {
  let networks: readonly string[] = ['lan', 'vpn'];
  const network = new LocalNetwork({ servers: [{ host, port: 2181 }], tunnel: null }, () => networks);
  expect(network.isDown([{ state: { kind: 'notServing' } }], 0)).toBe(false);
  networks = after;
  expect(network.isDown(failed(problem), atMs)).toBe(isDown);
});

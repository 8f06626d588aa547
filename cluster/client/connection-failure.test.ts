import { expect, it } from 'vitest';
import { withLocalNetworkAdvice } from './connection-failure.ts';

it.each([
  ['darwin', 'connect EHOSTUNREACH 10.0.0.1:2181', true],
  ['darwin', 'ssh: connect to host zk-1 port 22: No route to host', true],
  ['darwin', 'Connection refused', false],
  ['linux', 'connect EHOSTUNREACH 10.0.0.1:2181', false],
] as const)('names the setting for the local network on %s after "%s": %s', (platform, problem, isNamed) => {
  const text = String(withLocalNetworkAdvice(problem, platform));
  expect([text.startsWith(problem), text.includes('Privacy & Security > Local Network')]).toEqual([
    true,
    isNamed,
  ]);
});

import { expect, it } from 'vitest';
import { isLoopback, isLoopbackOrWildcard } from './loopback.ts';

const classify = (host: string) => [isLoopback(host), isLoopbackOrWildcard(host)];

it.each(['localhost', '127.0.0.1', '127.0.1.1', '::1', '[::1]', '0:0:0:0:0:0:0:1'])(
  'recognizes %s as loopback',
  (host) => {
    expect(classify(host)).toEqual([true, true]);
  },
);

it.each(['0.0.0.0', '::', '[::]', '0:0:0:0:0:0:0:0'])(
  'distinguishes the wildcard %s from loopback',
  (host) => {
    expect(classify(host)).toEqual([false, true]);
  },
);

it.each(['', '127.example.com', 'localhost.example.com', '10.0.0.0', 'fe80::1', '::10'])(
  'does not treat "%s" as local',
  (host) => {
    expect(classify(host)).toEqual([false, false]);
  },
);

import { expect, it } from 'vitest';
import { parseServerSetting } from './server-setting.ts';

it.each([
  ['zk-1:2888:3888', { hosts: ['zk-1'], ports: [2888, 3888], client: null, isWellFormed: true }],
  [
    '[fd00::1]:2888:3888:observer;[::]:2181',
    { hosts: ['fd00::1'], isObserver: true, client: { host: '[::]', port: 2181 } },
  ],
  ['a:1:2|b:3:4;2181', { hosts: ['a', 'b'], client: { host: null, port: 2181 }, isWellFormed: true }],
  ['keeper:9234;learner;1', { hosts: ['keeper'], isObserver: true, client: null }],
  ['zk-1:2888:3888 # first', { hosts: ['zk-1'], isWellFormed: false }],
])('reads server.7=%s', (value, expected) => {
  expect(parseServerSetting('server.7', value)).toMatchObject({ id: 7, ...expected });
});

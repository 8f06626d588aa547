import { describe, expect, it } from 'vitest';
import type { EngineName } from '../engine/engines.ts';
import { availableFields, faultRefusal } from './fault-support.ts';
import { fault } from './faults.ts';

const refusal = (engine: EngineName, settings: object) =>
  faultRefusal(engine, fault.parse(settings))?.toString() ?? null;
const kinds = fault.options.map(({ shape }) => shape.kind.value);

describe('fault support', () => {
  it('accepts the defaults of all kinds on Raft and of 17 on ZooKeeper', () => {
    const count = (engine: EngineName) => kinds.filter((kind) => refusal(engine, { kind }) === null).length;
    expect([count('raft'), count('zookeeper')]).toEqual([26, 17]);
  });

  it('refuses and omits the settings that an engine lacks', () => {
    expect(refusal('zookeeper', { kind: 'unreliableLinks', reorder: 0.1 })).toMatch(/reorder=0.1 .* TCP/);
    expect(refusal('raft', { kind: 'flipBits', part: 'currentEpoch' })).toContain('use hardState');
    expect(refusal('raft', { kind: 'misconfigure', setting: 'memberId', value: 9 })).toContain('value=9');
    expect(availableFields('zookeeper', 'unreliableLinks').map(({ name }) => name)).toEqual([
      'loss',
      'peers',
    ]);
    expect(availableFields('raft', 'deleteFiles')[0]?.choices).toEqual([
      'directory',
      'snapshots',
      'newestLog',
    ]);
  });

  it.each([
    [{ setting: 'property', name: 'initLimit' }, 'requires a name and a value'],
    [{ setting: 'property', name: 'clientPortAddress', value: 0 }, 'cannot set clientPortAddress'],
    [{ setting: 'property', name: 'dataLogDir', value: '..' }, 'cannot set dataLogDir'],
    [{ setting: 'systemProperty', name: 'zookeeper.admin.enableServer', value: true }, 'cannot set'],
    [{ setting: 'memberId', value: '1,2' }, 'from 1 to 255'],
    [{ setting: 'serverList', value: '1,x' }, 'server ids'],
    [{ setting: 'ownAddress', value: 1 }, 'does not use a value'],
  ])('refuses the misconfiguration %o', (settings, reason) => {
    expect(refusal('zookeeper', { kind: 'misconfigure', ...settings })).toContain(reason);
  });

  it('rejects a value that a shell would interpret', () => {
    for (const value of ['$HOME', 'a b', '"', 'a\nb'])
      expect(
        fault.safeParse({ kind: 'misconfigure', setting: 'systemProperty', name: 'a', value }).success,
      ).toBe(false);
  });
});

/** Names one server in several ways. A script stands for `ssh`, and all its aliases lead to loopback addresses. */
// @module-tag slow-file
import { chmodSync, mkdirSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { assert, describe, expect, it, onTestFinished, vi } from 'vitest';
import type { ConnectionSettings } from '#api/remote/connections.ts';
import { ok } from '#base/result.ts';
import { catchFileErrors } from '#control/jobs/unusable-file.ts';
import { writeEvidence } from '../diagnosis/testing/outages.ts';
import { collectHosts } from '../hosts/collect-hosts.ts';
import { mayShareServer } from '../hosts/sources.ts';
import { testHosts, testOptions } from '../hosts/testing/test-hosts.ts';
import { admitHosts, type Protection } from './admit-hosts.ts';
import { Incident } from './incident-folder.ts';

const ssh = `#!/bin/sh
case $* in '-G -- elsewhere') exec printf 'hostname 127.0.0.1\\nport 2223\\n' ;; -G*) exec printf 'hostname 127.0.0.1\\nport 2222\\n' ;; esac
until [ "$1" = -- ]; do shift; done; exec sh -c "$3"`;

function setUp() {
  const root = realpathSync(writeEvidence({ ssh, 'a/data/myid': '1', 'b/data/myid': '1' }));
  chmodSync(join(root, 'ssh'), 0o755);
  symlinkSync('a', join(root, 'link'));
  for (const name of ['a', 'b'])
    writeFileSync(join(root, name, 'zoo.cfg'), `dataDir=${root}/${name}/data\nsecureClientPort=2281`);
  vi.stubEnv('PATH', `${root}:${process.env['PATH']}`);
  const fill = <Value>(value: Value): Value => JSON.parse(JSON.stringify(value).replaceAll('/ROOT', root));
  async function admit(named: readonly string[], protection: Protection = { connections: [] }, isNew = true) {
    const opened = Incident.open(join(root, 'incidents'), fill(named), false);
    assert(opened.ok);
    const [incident, hosts] = [opened.value, await testHosts(fill(named))];
    onTestFinished(() => incident.release());
    admitHosts(hosts, { incident, protection: fill(protection), isNew }, testOptions());
    const collection = incident.nextCollection();
    const result = await catchFileErrors(async () => {
      await collectHosts(hosts, { ...collection, withData: false });
      // Each later collection admits the same hosts again.
      return ok(await hosts[0].admit?.(join(collection.folder, hosts[0].name)));
    });
    return { incident, outcome: result.ok ? 'admitted' : String(result.error.what) };
  }
  return { root, admit };
}

const production = (settings: Partial<ConnectionSettings>): Protection => ({
  connections: [
    {
      name: 'orders',
      servers: '127.0.0.1:1',
      environment: 'production',
      protection: 'readOnly',
      tls: null,
      login: null,
      ...settings,
    },
  ],
});
const [local, alias] = ['local:///ROOT/a/zoo.cfg', 'ssh://alias/ROOT/link/zoo.cfg'];

it.each([
  ['local:///a/zoo.cfg', 'local://?config=/a/./zoo.cfg', true],
  ['ssh://zk-1', 'ssh://ZK-1:22/a/zoo.cfg', true],
  ['k8s://a/statefulset/zk', 'k8s://a/sts/zk', true],
  ['k8s://a/statefulset/zk', 'k8s://a/zk-0?context=b', true],
  ['k8s://a/zk-1', 'k8s://a/zk-0', false],
  ['local:///a/zoo.cfg', 'local:///b/zoo.cfg', false],
])('decides from the text whether %s may be %s', (a, b, expected) => {
  expect([mayShareServer([a], [b]), mayShareServer([b], [a])]).toEqual([expected, expected]);
});

describe('a server', { tags: ['posix'] }, () => {
  it.each<[string, Partial<ConnectionSettings>, string]>([
    [alias, { hosts: ['ssh://zk-1/ROOT/a/zoo.cfg'] }, 'protected'],
    [alias, { hosts: [local] }, 'protected'],
    [alias, { hosts: [local], environment: 'development', protection: 'off' }, 'admitted'],
    ['ssh://alias/ROOT/a/data/myid', { hosts: ['ssh://zk-1'] }, 'protected'],
    [local, { servers: '127.0.0.1:2281/kafka' }, 'protected'],
    [alias, { hosts: ['ssh://elsewhere', 'ssh://zk-1/ROOT/b/zoo.cfg'] }, 'admitted'],
  ])('named %s, beside the connection %j, is %s', async (source, saved, expected) => {
    expect((await setUp().admit([source], production(saved))).outcome).toContain(expected);
  });

  it('is admitted with the name of its connection, which the console asks for later', async () => {
    const protection = production({ hosts: [local] });
    expect((await setUp().admit([alias], { ...protection, allowed: 'orders' })).outcome).toBe('admitted');
    const { incident } = await setUp().admit([alias], { ...protection, asksLater: true });
    expect(incident.state.protectedName).toBe('orders');
  });

  it('is not counted twice, and is locked under any name', async () => {
    const { admit } = setUp();
    expect((await admit([local, alias])).outcome).toContain('is named twice');
    expect((await admit(['ssh://third/ROOT/a/zoo.cfg'], undefined, false)).outcome).toContain(
      'Another recovery',
    );
  });

  it('continues an incident of Muster 0.3 that has another name for it', async () => {
    const { admit, root } = setUp();
    const earlier = Incident.create(join(root, 'incidents'), { sources: ['ssh://zk-1'] });
    const collection = join(earlier.nextCollection().folder, 'zk-1');
    mkdirSync(collection);
    writeFileSync(join(collection, 'manifest.txt'), `host=${hostname()}\ndataDir=${root}/a/data\n`);
    mkdirSync(`${collection}0`);
    writeFileSync(join(`${collection}0`, 'manifest.txt'), 'host=zk-10\ndataDir=/data\n');
    const attempt = async (source: string, isNew: boolean) => {
      const { incident, outcome } = await admit([source], undefined, isNew);
      incident.update({ isClosed: true });
      incident.release();
      return outcome;
    };
    expect(await attempt(local, false)).toBe('admitted');
    const running = Incident.lock(earlier.folder);
    assert(running.ok);
    expect(await attempt(local, true)).toContain('Another recovery');
    running.value.release();
    const first = await admit([alias]);
    first.incident.release();
    expect(first.outcome).toContain(earlier.folder);
    expect(await admit([alias])).toMatchObject({ outcome: 'admitted', incident: { id: earlier.id } });
  });
});

it('starts a new incident beside an unreadable one only on request', () => {
  const parent = writeEvidence({ 'old/incident.json': '{' });
  expect(Incident.open(parent, ['ssh://zk-1'], false).ok).toBe(false);
  const opened = Incident.open(parent, ['ssh://zk-1'], true);
  assert(opened.ok);
  opened.value.release();
  expect(String(opened.value.warnings)).toContain('Cannot read the incident');
});

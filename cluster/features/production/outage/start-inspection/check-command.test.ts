import { expect, it } from 'vitest';
import { installedHost } from './testing/model-host.ts';

type Host = ReturnType<typeof installedHost>;

const env = '/opt/zk-1/conf/java.env';
const jmx = (port: number, ...settings: readonly string[]) =>
  `FLAGS="${[`port=${port}`, ...settings].map((it) => `-Dcom.sun.management.jmxremote.${it}`).join(' ')}"`;
const withRecords = (host: Host, records: Host['records']) => Object.assign(host, { records });
const open = ['authenticate=false', 'ssl=false'];

it.each<[string, (host: Host) => unknown]>([
  ['another Java', (host) => host.write('/jdk21/bin/java', '').write(env, 'JAVA_HOME=/jdk21')],
  ['a replaced Java', (host) => host.write('/jdk/bin/java', 'new')],
  ['an updated library of Java', (host) => withRecords(host, { 'newest_change /jdk': String(2 ** 40) })],
  ['a replaced jar', (host) => host.write('/opt/zk-1/lib/zookeeper-1.jar', 'new')],
  [
    'a deleted jar',
    (host) => withRecords(host, { descriptors: 'lr-x 4 -> /opt/zk-1/lib/old.jar (deleted)' }),
  ],
])('starts a trial server after %s', async (_, change) => {
  const host = installedHost();
  change(host);
  expect((await host.inspect())['trial']).toBe('passed');
});

it('does not trust an agent on another major release of Java', async () => {
  const outcomeWith = (version: string) => {
    const flags = 'FLAGS=-javaagent:/agent.jar';
    const host = installedHost({
      '/agent.jar': '',
      '/jdk/release': 'JAVA_VERSION="17.0.9"',
      '/next/bin/java': '',
      '/next/release': `JAVA_VERSION="${version}"`,
      [env]: flags,
    });
    host.words.splice(2, 0, '-javaagent:/agent.jar');
    return host.write(env, `${flags}\nJAVA_HOME=/next`).outcome();
  };
  expect(await outcomeWith('17.0.15')).toMatch(/^yes/);
  expect(await outcomeWith('21.0.1')).toBe('untriedFlags=-javaagent:/agent.jar');
});

it.each([
  [jmx(9010, ...open), /^yes/],
  [jmx(9010, 'ssl=false'), /^untriedFlags/],
  [jmx(80, ...open), /^untriedFlags/],
  [jmx(90_100, ...open), /^untriedFlags/],
])('judges the new JMX flags %s as %s', async (text, expected) => {
  expect(await installedHost().write(env, text).outcome()).toMatch(expected);
});

it('names a JMX port only if another process listens on it', async () => {
  const usedPortWith = async (ownPorts: string) => {
    const host = installedHost().write(env, jmx(9010, ...open));
    host.values = { listeningPorts: '2181 9010', ownPorts };
    return (await host.inspect())['usedPort'];
  };
  expect([await usedPortWith('2181'), await usedPortWith('2181 9010')]).toEqual(['9010', undefined]);
});

it('does not understand a start with another configuration file', async () => {
  const host = installedHost({ '/etc/other.cfg': 'dataDir=/other' });
  host.values = { startConfig: '/etc/other.cfg' };
  expect(await host.outcome()).toContain('untestedFiles=/etc/other.cfg');
});

it('does not blame a change if the running server leaves the trial no memory', async () => {
  const host = installedHost().write(env, 'HEAP=4096');
  host.trialFailure = () => 'Could not reserve enough space for object heap';
  expect(await host.outcome()).toBe('trial=noMemory');
});

import { expect, it } from 'vitest';
import { judgeFirst, participantOf, type ServerEvidence } from '../testing/serving-ensemble.ts';
import { basisOfYes } from './command.ts';
import { pendingChanges } from './pending-changes.ts';
import { membershipObstacles } from './quorum.ts';
import { untriedSettingObstacles } from './untried-settings.ts';
import { upgradeObstacles } from './upgrade.ts';

const stores = ['ssl.keyStore.location=/keys.p12', 'ssl.trustStore.location=/trust.pem'];
const edited = (config: readonly string[], ...facts: string[]): ServerEvidence => ({
  config,
  facts: ['editedConfig=yes', `untriedSettings=${config.map((it) => it.split('=')[0]).join(' ')}`, ...facts],
});
const tls = 'clientInUse=yes';
const quorumStores = ['sslQuorum=true', ...stores.map((it) => it.replace('ssl', 'ssl.quorum'))];
const byPerson = ['config=/zoo.cfg', 'editedFiles=/zoo.cfg'];

it.each<[string, readonly ServerEvidence[], RegExp]>([
  [
    'names every setting that it cannot judge',
    [edited([...stores, 'authProvider.1=A'], tls)],
    /^unknown.*no earlier copy.*`authProvider.1`, `ssl.keyStore.location`, `ssl.trustStore.location`\.$/,
  ],
  ['names a store that may have been removed', [edited(stores.slice(0, 1), tls)], /trustStore/],
  [
    'leaves a store to an earlier check',
    [edited(stores, tls, `recordedSettings=${stores.join('\t')}`)],
    /^yes/,
  ],
  ['leaves a store to the AdminServer', [edited(stores, tls, 'tlsProperties=a=b')], /^yes/],
  [
    'takes no peer for a test of the stores',
    [edited(stores, tls), { config: stores }],
    /^unknown.*Another server runs/,
  ],
  [
    'accepts the quorum stores of a peer',
    [edited(quorumStores, 'quorumInUse=yes'), { config: quorumStores }],
    /^yes/,
  ],
  ['cannot see a removed setting', [edited([], ...byPerson), {}], /^unknown.*whether a setting was removed/],
  [
    'sees in an earlier check that none was removed',
    [edited([], ...byPerson, 'recordedSettings=a=b')],
    /^yes/,
  ],
  [
    'cannot see a removed setting that the AdminServer does not report',
    [edited([], ...byPerson, 'areSettingsCompared=yes')],
    /^unknown.*whether another was removed/,
  ],
  [
    'accepts a value that the AdminServer reports',
    [edited(['authProvider.1=A'], 'sameSettings=authProvider.1')],
    /^yes/,
  ],
  [
    'names a removed setting that the AdminServer reports',
    [edited([], 'untriedSettings=authProvider.1', 'removedSettings=authProvider.1')],
    /^unknown.*with `authProvider.1=`/,
  ],
  [
    'misses the provider of the logins',
    [edited([], ...byPerson, 'jaasClients=digestModule')],
    /`authProvider.1`/,
  ],
  ['ignores the stores of a server without TLS', [edited(stores)], /^yes/],
])('after an edit of the configuration, %s', (_, servers, expected) => {
  expect(judgeFirst(untriedSettingObstacles, servers)).toMatch(expected);
});

it('says in a "yes" what it did not try', () => {
  expect(String(basisOfYes(participantOf(1, edited([], 'trial=passed')), ['A change.']))).toMatch(
    /Joining the peers was not tried/,
  );
});

it.each([
  [['removedSettings=skipACL'], ['The setting `skipACL` is removed.']],
  [
    ['reportedLimits=maxClientCnxns=500\ttickTime=2000\tmaxSessionTimeout=40000'],
    ['The setting `maxClientCnxns=500` is removed.'],
  ],
  [['runningSettings=autopurge.purgeInterval=1'], ['The setting `autopurge.purgeInterval=1` is removed.']],
  [['reloadPending=zk.service'], ['The files of zk.service have changed, and systemd has not loaded them.']],
])('shows %j as pending without an earlier check', (facts, expected) => {
  expect(pendingChanges(participantOf(1, edited([], ...facts))).map(String)).toEqual(expected);
});

const sasl = ['enableSasl', 'learnerRequireSasl', 'serverRequireSasl'].map((it) => `quorum.auth.${it}=true`);

it.each([
  [sasl, '3.9.4', /^unknown.*SASL/],
  [['sslQuorum=true'], '3.9.4', /^unknown.*TLS/],
  [sasl, '3.8.5', /^yes/],
  [[], '3.9.4', /^yes/],
])('judges an upgrade of 3.8.4 with %j to %s', (config, release, expected) => {
  expect(judgeFirst(upgradeObstacles, [{ config, facts: [`nextRelease=${release}`] }])).toMatch(expected);
});

it.each([
  ['0', /^unknown.*version 100000000, but the ensemble runs with 0/],
  ['100000000', /^yes/],
])('judges a dynamic file while the ensemble has the list version %s', (version, expected) => {
  const running = [1, 2, 3].map((id) => `server.${id}=zk-${id}:2888:3888`).join('\t');
  const server = edited(
    ['dynamicConfigFile=/zoo.cfg.dynamic.100000000'],
    `runningServers=${running}\tversion=${version}`,
  );
  expect(judgeFirst(membershipObstacles, [server, server, server])).toMatch(expected);
});

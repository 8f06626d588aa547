import { expect, it } from 'vitest';
import { judgeFirst, participantOf } from '../testing/serving-ensemble.ts';
import { configurationObstacles } from './configuration.ts';
import { pendingChanges } from './pending-changes.ts';

const [name, line] = ['ssl.newOption', 'ssl.newOption=a'];
const edited = (config: readonly string[], recorded: string) => ({
  config: ['tickTime=2000', ...config],
  facts: [
    'editedConfig=yes',
    'startedAt=',
    'ownPorts=3888',
    `untriedSettings=server.1 ${name}`,
    `recordedSettings=${recorded}`,
  ],
});

it.each([
  ['may be new', [line], '', [], /^unknown.*no earlier copy.*`ssl.newOption`/],
  ['is in use on an unedited peer', [line], '', [line], /^unknown.*Another server runs/],
  ['was in use at an earlier check', [line], line, [], /^yes/],
  ['was added since, although a peer has it', [line], 'tickTime=2000', [line], /^unknown/],
  ['was removed since', [], line, [], /^unknown/],
])('judges a setting without a trial or a rule that %s', (_, config, recorded, ofPeer, verdict) => {
  const check: typeof configurationObstacles = (server, ensemble) =>
    configurationObstacles(server, { ...ensemble, voters: [] });
  expect(judgeFirst(check, [edited(config, recorded), { config: ofPeer }])).toMatch(verdict);
});

it('lists the settings that were added or removed since an earlier check', () => {
  const changes = pendingChanges(participantOf(1, edited([line], 'tickTime=2000\tsnapCount=9')));
  expect(changes.join(' ')).toMatch(/newOption=a` is added.*snapCount=9` is removed/);
  expect(pendingChanges(participantOf(1, edited([line], `tickTime=2000\t${line}`))).join(' ')).not.toMatch(
    /is added|is removed/,
  );
});

it.each([
  ['a static list', 'server.1=zk-1:2888:3888', true],
  ['a list that ZooKeeper may have moved', 'reconfigEnabled=true', false],
])('judges whether the operator has added a dynamic file to %s', (_, recorded, isListed) => {
  const server = participantOf(1, edited(['dynamicConfigFile=/conf/list'], `tickTime=2000\t${recorded}`));
  expect(pendingChanges(server).join(' ').includes('`dynamicConfigFile=/conf/list` is added')).toBe(isListed);
});

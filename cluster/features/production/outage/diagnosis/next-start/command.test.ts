import { expect, it } from 'vitest';
import { judgeFirst, type ServerEvidence } from '../testing/serving-ensemble.ts';
import { commandObstacles } from './command.ts';
import { upgradeObstacles } from './upgrade.ts';

const inspected = ['nextStart=launched', 'nextFlags=-Xmx96m', `memoryKiB=${2 ** 22}`];
const jaas = '-Djava.security.auth.login.config=/jaas.conf';

it.each<[RegExp, ...string[]]>([
  [/^yes/],
  [/^yes/, 'nextFlags=-Xmx2g -XX:+UseZGC', 'trial=passed'],
  [/^yes/, 'nextFlags='],
  [/^no.*start command would fail.*absent/, 'startFailure=absent'],
  [/^no.*supervisor=manual/, 'startFailure=absent', 'launcher=env'],
  [/^no.*\/a b, \/c/, 'unusableFiles=/a b\t/c\t'],
  [/^no.*systemd cannot load/, 'rejectedUnits=zk.service (bad-setting)'],
  [/^no.*port 9010/, 'usedPort=9010'],
  [/^no.*Unrecognized(?!.*hunter2)/, 'trial=failed', 'trialOutput=Unrecognized -Dpassword=hunter22'],
  [/^no.*Raise/, 'nextFlags=-Xmx4m'],
  [/^no.*Raise/, 'nextFlags=-Xmx96m -Xms1g'],
  [/^no.*Lower/, 'nextFlags=-Xmx8g'],
  [/^no.*login\.config/, `jvmFlags=-Xmx96m ${jaas}`],
  [/^no.*skipACL/, 'nextFlags=-Xmx96m -Dzookeeper.skipACL=yes'],
  [/^yes/, `nextFlags=-Xmx96m ${jaas}`],
  [/^unknown.*enforce\.auth/, 'nextFlags=-Xmx96m -Dzookeeper.enforce.auth.enabled=true'],
  [/^unknown.*daemon-reload/, 'reloadPending=zk.service'],
  [/^unknown.*\/wrapper/, 'untestedFiles=/wrapper'],
  [/^unknown.*\/env.*--sudo/, 'unreadFiles=/env'],
  [/^unknown.*-javaagent/, 'untriedFlags=-javaagent:/a.jar'],
  [/^unknown.*further files.*\/wrapper/, 'unfollowedFiles=/wrapper'],
  [/^unknown.*left out/, 'trial=skipped'],
  [/^unknown.*neither without/, 'trial=inconclusive', 'trialOutput=Error'],
  [/^unknown.*memory/, 'trial=noMemory'],
  [/^unknown.*could not try/, 'trial=impossible'],
])('judges a start command as %s (%#)', (verdict, ...facts) => {
  expect(judgeFirst(commandObstacles, [{ facts: [...inspected, ...facts] }])).toMatch(verdict);
});

const withoutSnapshot: ServerEvidence = { data: { predatesSnapshots: true } };
const trusted = { ...withoutSnapshot, config: ['snapshot.trust.empty=true'] };

it.each<[string, string, RegExp, ServerEvidence?]>([
  ['3.8.4', '3.9.3', /^yes/],
  ['3.8.4', '3.8.1', /^yes/],
  ['3.4.14', '3.8.4', /^yes/],
  ['3.4.14', '3.4.14', /^yes/, withoutSnapshot],
  ['3.4.14', '3.8.4', /^yes/, trusted],
  ['3.4.14', '3.8.4', /^no.*snapshot\.trust\.empty/, withoutSnapshot],
  ['3.4.14', '3.5.5', /^no.*3\.5\.6/, trusted],
  ['3.4.5', '3.5.9', /^no.*3\.4\.14 first/],
  ['3.10.0', '3.9.3', /^unknown.*downgrade/],
])('judges a change from %s to %s as %s', (version, next, verdict, evidence) => {
  const server = { ...evidence, version, facts: [`nextRelease=${next}`] };
  expect(judgeFirst(upgradeObstacles, [server])).toMatch(verdict);
});

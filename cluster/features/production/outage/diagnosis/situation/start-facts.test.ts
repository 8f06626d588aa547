import { assert, expect, it } from 'vitest';
import { examinePaths } from '#features/production/outage/diagnosis/worker/diagnose.ts';
import { startDifferences } from '../../repair-plan/start-check.ts';
import { supervisorFor } from '../../repair-plan/steps/supervisors.ts';
import { verificationFailures } from '../../repair-plan/verification.ts';
import { writeEvidence } from '../testing/outages.ts';

const sasl = '-Dzookeeper.sessionRequireClientSASLAuth';
const running = (flags: string) => `pid=7\njvmFlags=${flags}`;

/** Takes the lines of the manifests of server 1, and of its peer. */
async function examine(...manifests: readonly [string, string]) {
  const common =
    '# muster collect\nconfig=/zk/conf/zoo.cfg\nstartScript=/zk/bin/zkServer.sh\nstartChecked=yes\nuser=zk';
  const files = manifests.flatMap((lines, index) => {
    const name = `zk-${index + 1}`;
    return [
      [`${name}/manifest.txt`, `${common}\nname=${name}\nhost=${name}\nsource=ssh://${name}\n${lines}\n`],
      [`${name}/data/myid`, `${index + 1}\n`],
      [`${name}/conf/zoo.cfg`, 'dataDir=/data\nserver.1=zk-1:2888:3888\nserver.2=zk-2:2888:3888\n'],
    ];
  });
  const examined = await examinePaths([writeEvidence(Object.fromEntries(files))], {});
  assert(examined.ok);
  const { context } = examined.value;
  assert(context.members[0]);
  return { context, site: context.members[0].site };
}

it.each([
  ['its peer', `wasStopped=yes\n${running('-Xmx1g')}`, running(`-Xmx1g ${sasl}=true`)],
  ['its old process', `former_pid=6\nformer_jvmFlags=${sasl}=true\n${running(`${sasl}=false`)}`, ''],
])('does not verify a server without the authentication of %s', async (_, own, peer) => {
  expect(verificationFailures((await examine(own, peer)).context).join()).toContain(sasl);
});

it('reports other differences, and none for a server that was not restarted', async () => {
  const [own, peer] = [running('-Xmx1g -Dzookeeper.log.file=a'), `${running('-Xmx4g')}\nunit=zk`];
  expect(startDifferences((await examine(own, peer)).site)).toEqual([]);
  const differences = startDifferences((await examine(`wasStopped=yes\n${own}`, peer)).site);
  expect(differences.map(({ losesSecurity, text }) => `${losesSecurity} ${text}`).join('\n')).toMatch(
    /^false .*: -Xmx4g\.\nfalse .*: -Xmx1g\.\nfalse .*zk\.service.*$/,
  );
});

it.each([
  ['scriptUnused=yes', 'pid=7', 'script'],
  ['scriptUnused=yes', '', 'manual'],
  ['', 'pid=7\nsupervisor=runsv', 'manual'],
  ['', 'pid=7\nunit=zk', 'manual'],
  ['possibleUnits=zk other', 'pid=7\nunit=zk', 'systemd'],
  ['givenSupervisor=script', 'pid=7\nsupervisor=runsv', 'script'],
])('gives a stopped server with %j, whose peer has %j, the supervisor %s', async (own, peer, expected) => {
  expect((await examine(own, peer)).site.supervisor).toBe(expected);
});

const init = 'initScript=/etc/init.d/zookeeper';

it.each([
  [`${init}\nscriptUnused=yes`, '', 'root: /etc/init.d/zookeeper start'],
  [init, `pid=7\n${init}`, 'root: /etc/init.d/zookeeper start'],
  [`${init}\npid=7`, 'pid=7', 'root: /etc/init.d/zookeeper start'],
  [init, 'pid=7', 'zk: /zk/bin/zkServer.sh start'],
  [`${init}\ngivenSupervisor=script`, '', 'zk: /zk/bin/zkServer.sh start'],
])('starts a server with %j, whose peer has %j, as %s', async (own, peer, expected) => {
  const { user, command } = supervisorFor((await examine(own, peer)).site).start;
  expect(`${user}: ${command?.match(/\S+ start\b/)}`).toBe(expected);
});

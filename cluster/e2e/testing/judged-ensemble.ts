/** The same ensemble twice, Apache ZooKeeper's and ours, behind one interface: what one suite is run against. */
import { createHash } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { repositoryRoot } from '../../../build/make.js';
import { startApacheEnsemble } from '../../client/testing/apache.ts';
import { TestEnsembles } from '../../supervisor/testing/test-ensemble.ts';
import { clientPortOf } from './ensemble-facts.ts';

const members = [1, 2, 3];
/** Password of the super user on both, `super:test`. */
const superDigest = 'super:D/InIHSb7yEEbrWz8b9l71RjZJU=';
/** Who may log in by SASL, as kazoo's tests expect it. */
const saslUser = { name: 'jaasuser', password: 'jaas_password' };
/** Neither tidies up while they are compared: when it does so, and what it finds then, is chance. */
const containerCheckMs = 24 * 3_600_000;
const saslProvider = 'org.apache.zookeeper.server.auth.SASLAuthenticationProvider';
const loginModule = 'org.apache.zookeeper.server.auth.DigestLoginModule';

export interface JudgedEnsemble {
  readonly ports: readonly number[];
  /** `127.0.0.1:port,…` */
  readonly connect: string;
  stop(member: number): Promise<void>;
  start(member: number): Promise<void>;
  close(): Promise<void>;
}

/** Three servers of Apache ZooKeeper with everything on that a suite may ask for. */
export async function startJudgedApache(): Promise<JudgedEnsemble> {
  const folder = mkdtempSync(join(tmpdir(), 'muster-judged-'));
  const logins = join(folder, 'jaas.conf');
  writeFileSync(logins, `Server { ${loginModule} required user_${saslUser.name}="${saslUser.password}"; };`);
  const ensemble = await startApacheEnsemble({
    members: 3,
    tickMs: 2_000,
    // Its servers must not lose each other where many tests share a disk and two cores.
    configuration: ['syncLimit=30', 'reconfigEnabled=true', `authProvider.1=${saslProvider}`],
    systemProperties: [
      'file.encoding=UTF-8',
      'readonlymode.enabled=true',
      'zookeeper.extendedTypesEnabled=true',
      'zookeeper.enforceQuota=true',
      `znode.container.checkIntervalMs=${containerCheckMs}`,
      `zookeeper.DigestAuthenticationProvider.superDigest=${superDigest}`,
      `java.security.auth.login.config=${logins}`,
    ],
  });
  const server = (member: number) => {
    const found = ensemble.servers[member - 1];
    if (found === undefined) throw new Error(`no server ${member}`);
    return found;
  };
  return {
    ports: ensemble.servers.map(({ clientPort }) => clientPort),
    connect: ensemble.connect,
    stop: (member) => server(member).stop(),
    // Alone it serves nobody yet: done when the process listens is all a suite may expect.
    start: (member) => server(member).start(),
    close: async () => {
      await ensemble.close();
      rmSync(folder, { recursive: true, force: true });
    },
  };
}

/** Three members of ours, set up alike. */
export async function startJudgedMuster(): Promise<JudgedEnsemble> {
  const ensembles = new TestEnsembles({ memberModule: join(repositoryRoot, 'dist/node/member.js') });
  const { name, password } = saslUser;
  const key = createHash('md5').update(`${name}:zk-sasl-md5:${password}`).digest('hex');
  const identities = { superDigest, saslUsers: [{ name, key }] };
  const supervisor = await ensembles.startHealthy({
    settings: { identities, clients: { containerCheckMs } },
  });
  const operate = async (member: number, operation: 'start' | 'stop'): Promise<void> => {
    const done = await supervisor.operate(member, operation);
    if (!done.ok) throw new Error(`${operation} ${member}: ${JSON.stringify(done.error)}`);
  };
  const view = supervisor.view();
  return {
    ports: members.map((id) => clientPortOf(view, id)),
    connect: view.connect,
    stop: (member) => operate(member, 'stop'),
    start: (member) => operate(member, 'start'),
    close: () => ensembles.cleanUp(),
  };
}

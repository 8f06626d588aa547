/** Equivalent Muster and Apache ZooKeeper ensembles behind one interface, for differential tests. */
import { createHash } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { repositoryRoot } from '#build/make.js';
import { startApacheEnsemble } from '#client/testing/apache.ts';
import { TestEnsembles } from '#control/supervisor/testing/test-ensemble.ts';
import { clientPortOf } from './ensemble-queries.ts';

const members = [1, 2, 3];
/** Digest of `super:test`. */
const superDigest = 'super:D/InIHSb7yEEbrWz8b9l71RjZJU=';
/** The SASL account that kazoo's tests expect. */
const saslUser = { name: 'jaasuser', password: 'jaas_password' };
/** Effectively disables container cleanup, whose timing would make comparisons nondeterministic. */
const containerCheckMs = 24 * 3_600_000;
const saslProvider = 'org.apache.zookeeper.server.auth.SASLAuthenticationProvider';
const loginModule = 'org.apache.zookeeper.server.auth.DigestLoginModule';

export interface ComparisonEnsemble {
  readonly ports: readonly number[];
  /** `127.0.0.1:port,…` */
  readonly connect: string;
  stop(member: number): Promise<void>;
  start(member: number): Promise<void>;
  close(): Promise<void>;
}

/** Starts three ZooKeeper servers with all optional features that the suites use. */
export async function startApacheForComparison(): Promise<ComparisonEnsemble> {
  const folder = mkdtempSync(join(tmpdir(), 'muster-judged-'));
  const jaasFile = join(folder, 'jaas.conf');
  writeFileSync(
    jaasFile,
    `Server { ${loginModule} required user_${saslUser.name}="${saslUser.password}"; };`,
  );
  const ensemble = await startApacheEnsemble({
    members: 3,
    tickMs: 2_000,
    // A high syncLimit prevents quorum loss on a busy test machine.
    configuration: ['syncLimit=30', 'reconfigEnabled=true', `authProvider.1=${saslProvider}`],
    systemProperties: [
      'file.encoding=UTF-8',
      'readonlymode.enabled=true',
      'zookeeper.extendedTypesEnabled=true',
      'zookeeper.enforceQuota=true',
      `znode.container.checkIntervalMs=${containerCheckMs}`,
      `zookeeper.DigestAuthenticationProvider.superDigest=${superDigest}`,
      `java.security.auth.login.config=${jaasFile}`,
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
    // The server may be listening but not yet serving: that requires a quorum.
    start: (member) => server(member).start(),
    close: async () => {
      await ensemble.close();
      rmSync(folder, { recursive: true, force: true });
    },
  };
}

export async function startMusterForComparison(): Promise<ComparisonEnsemble> {
  const ensembles = new TestEnsembles({ memberModule: join(repositoryRoot, 'dist/node/member.js') });
  const { name, password } = saslUser;
  const key = createHash('md5').update(`${name}:zk-sasl-md5:${password}`).digest('hex');
  const identities = { superDigest, saslUsers: [{ name, key }] };
  const supervisor = await ensembles.startHealthy({
    settings: { identities, clients: { containerCheckMs } },
  });
  const operate = async (member: number, operation: 'start' | 'stop'): Promise<void> => {
    const result = await supervisor.operate(member, operation);
    if (!result.ok) throw new Error(`${operation} ${member}: ${JSON.stringify(result.error)}`);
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

/** The Apache ZooKeeper benchmark engine: three Java processes from Debian's packages. */
import { setTimeout as sleep } from 'node:timers/promises';
import { unreachable } from '#base/assert.ts';
import { type ApacheEnsemble, type ApacheServer, prepareApacheEnsemble } from '#client/testing/apache.ts';
import { fourLetterWord } from '#client/testing/real-server.ts';
import {
  type Engine,
  type Ensemble,
  type FaultKind,
  type PreparedEnsemble,
  unsupportedAction,
} from './engine.ts';

/** tickTime, initLimit and syncLimit match zoo_sample.cfg. */
const tickMs = 2_000;
const configuration = [
  'initLimit=10',
  'syncLimit=5',
  // Opening thousands of sessions takes minutes.
  'maxSessionTimeout=600000',
];
const pollMs = 20;
const healthyTimeoutMs = 60_000;

export const zookeeperEngine: Engine = { name: 'zookeeper', prepare };

async function prepare(): Promise<PreparedEnsemble> {
  const apache = await prepareApacheEnsemble({ members: 3, tickMs, configuration, isBenchmark: true });
  return {
    launch: async () => {
      // `untilHealthy` detects startup failures.
      void Promise.allSettled(apache.servers.map((server) => server.start()));
      return ensembleOf(apache);
    },
    close: () => apache.close(),
  };
}

function ensembleOf({ servers }: ApacheEnsemble): Ensemble {
  const serverOf = (member: number): ApacheServer => {
    const server = servers[member - 1];
    if (server === undefined) throw new Error(`unknown server ${member}`);
    return server;
  };
  return {
    members: servers.map((_, index) => index + 1),
    connectionString: (members) =>
      members.map((member) => `127.0.0.1:${serverOf(member).clientPort}`).join(','),
    port: (member) => serverOf(member).clientPort,
    untilHealthy: async () => {
      const deadline = performance.now() + healthyTimeoutMs;
      while ((await queryModes(servers)).some((mode) => mode === null)) {
        if (performance.now() > deadline)
          throw new Error(`ZooKeeper did not become healthy within ${healthyTimeoutMs} ms`);
        await sleep(pollMs);
      }
    },
    leader: async () => {
      const index = (await queryModes(servers)).indexOf('leader');
      if (index === -1) throw new Error('ZooKeeper has no leader');
      return index + 1;
    },
    pids: () => servers.flatMap(({ pid }) => (pid === null ? [] : [pid])),
    pid: (member) => serverOf(member).pid ?? 0,
    snapshot: () => Promise.reject(unsupportedAction('zookeeper', 'snapshot')),
    inject: (fault, member) => inject(serverOf(member), fault),
    heal: (fault, member) => heal(serverOf(member), fault),
  };
}

async function queryModes(servers: readonly ApacheServer[]): Promise<readonly (string | null)[]> {
  const responses = await Promise.all(servers.map(({ clientPort }) => fourLetterWord(clientPort, 'srvr')));
  return responses.map((response) => /^Mode: (\w+)/m.exec(response)?.[1] ?? null);
}

async function inject(server: ApacheServer, fault: FaultKind): Promise<void> {
  switch (fault) {
    case 'kill':
      return server.kill();
    case 'pause':
      return signal(server, 'SIGSTOP');
    case 'partition':
      throw unsupportedAction('zookeeper', fault);
    default:
      return unreachable(fault);
  }
}

async function heal(server: ApacheServer, fault: FaultKind): Promise<void> {
  switch (fault) {
    case 'kill':
      return server.start();
    case 'pause':
      return signal(server, 'SIGCONT');
    case 'partition':
      throw unsupportedAction('zookeeper', fault);
    default:
      return unreachable(fault);
  }
}

function signal(server: ApacheServer, name: 'SIGSTOP' | 'SIGCONT'): void {
  if (server.pid !== null) process.kill(server.pid, name);
}

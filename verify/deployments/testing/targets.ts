/** Creates an ensemble of three on the platform that `MUSTER_TEST_TARGET` names. */
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect } from 'vitest';
import { dockerProgram } from '#features/production/outage/repair-plan/steps/docker.ts';

export interface Target {
  readonly sources: readonly string[];
  readonly sudo: boolean;
  create(): Promise<unknown>;
  remove(): Promise<unknown>;
  /** The latest output of a server. */
  log(index: number): Promise<string>;
  /** Runs once every server fails to start. */
  worsen?(): Promise<void>;
  /** Does what the ending of a repair asks of a person. */
  followEnding?(output: string): Promise<unknown>;
  /** Checks that the platform is configured as before, and has no helper. */
  expectRestored(): Promise<void>;
}

const name = 'muster-test';
const ids = [1, 2, 3];
export const image = process.env['MUSTER_TEST_IMAGE'] ?? 'zookeeper:3.8';
/** Long enough for an emulated machine. */
const tickTime = '10000';
export const patiently = { timeout: 600_000, interval: 4_000 };

export async function run([program = '', ...words]: readonly string[], input?: object): Promise<string> {
  const running = promisify(execFile)(program, words, { timeout: patiently.timeout });
  running.child.stdin?.end(JSON.stringify(input));
  return (await running).stdout.trim();
}

const serverList = (hostOf: (id: number) => string) =>
  ids.map((id) => `server.${id}=${hostOf(id)}:2888:3888;2181`).join(' ');

/** The containers' names differ from their host names. The image has a separate `dataLogDir` and drops root. */
function compose(context: string): Target {
  const docker = dockerProgram(context);
  const containers = ids.map((id) => `${name}-zoo${id}-1`);
  const service = (id: number) => ({
    image,
    restart: 'always',
    hostname: `zoo${id}`,
    ...(id === 1 && { user: '1000:1000' }),
    environment: { ZOO_MY_ID: id, ZOO_TICK_TIME: tickTime, ZOO_SERVERS: serverList((it) => `zoo${it}`) },
  });
  const project = { name, services: Object.fromEntries(ids.map((id) => [`zoo${id}`, service(id)])) };
  return {
    sources: containers.map((container) => `docker://${container}?context=${context}`),
    sudo: false,
    create: () => run([...docker, 'compose', '-f', '-', 'up', '-d'], project),
    remove: () => run([...docker, 'compose', '-f', '-', 'down', '-v', '-t', '0'], project),
    log: (index) => run([...docker, 'logs', '--tail', '100', `${containers[index]}`]),
    async expectRestored() {
      expect(
        await run([...docker, 'inspect', '-f', '{{.HostConfig.RestartPolicy.Name}}', ...containers]),
      ).toBe('always\nalways\nalways');
      expect(await run([...docker, 'ps', '-aq', '--filter', 'label=muster.helper'])).toBe('');
    },
  };
}

/** The hosts already run an ensemble in the unit `zookeeper`, with `Restart=always` and its log in the journal. */
function systemd(list: string): Target {
  const hosts = list.split(',');
  const onAll = (command: string) => Promise.all(hosts.map((host) => run(['ssh', host, command])));
  // These stand for brokers. systemd would stop each with the server.
  const dependents = ['Requires', 'BindsTo', 'PartOf'].map((relation) => ({
    name: `muster-test-${relation}.service`,
    lines: `[Unit] ${relation}=zookeeper.service After=zookeeper.service [Service] 'ExecStart=/bin/sleep infinity' [Install] WantedBy=multi-user.target`,
  }));
  const units = ['zookeeper', ...dependents.map(({ name }) => name)].join(' ');
  const install = dependents.map(
    ({ name, lines }) =>
      `printf '%s\\n' ${lines} | sudo -n tee /run/systemd/system/${name} && sudo -n systemctl enable --runtime ${name}`,
  );
  return {
    sources: hosts.map((host) => `ssh://${host}`),
    sudo: true,
    create: () => onAll([...install, `sudo -n systemctl start ${units}`].join(' && ')),
    remove: () =>
      onAll(
        `sudo -n systemctl stop ${units} && sudo -n find /run/systemd/system -name 'muster-test-*' -delete`,
      ),
    followEnding: (output) =>
      Promise.all(
        [...output.replace(/\s+/g, ' ').matchAll(/On (\S+), these enabled units [^:]*: (.+?)\. /g)].map(
          ([, host, names]) =>
            run(['ssh', `${host}`, `sudo -n systemctl start ${names?.replaceAll(',', '')}`]),
        ),
      ),
    log: (index) => run(['ssh', `${hosts[index]}`, 'sudo -n journalctl -u zookeeper -n 100']),
    expectRestored: async () =>
      expect(await onAll(`systemctl is-active ${units}`)).toEqual(
        hosts.map(() => units.replace(/\S+/g, 'active').replaceAll(' ', '\n')),
      ),
  };
}

const labels = { app: 'zk' };
const server = {
  name: 'server',
  image,
  command: [
    'bash',
    '-c',
    'ZOO_MY_ID=$(expr "$INDEX" + 1) exec /docker-entrypoint.sh zkServer.sh start-foreground',
  ],
  securityContext: { runAsUser: 1000, runAsGroup: 1000, runAsNonRoot: true },
  env: [
    {
      name: 'INDEX',
      valueFrom: { fieldRef: { fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']" } },
    },
    { name: 'ZOO_TICK_TIME', value: tickTime },
    { name: 'ZOO_SERVERS', value: serverList((id) => `zk-${id - 1}.zk.${name}.svc.cluster.local`) },
  ],
  ports: [{ containerPort: 2181 }],
  // The election port opens once the data is loaded, also without a quorum.
  readinessProbe: { tcpSocket: { port: 3888 }, timeoutSeconds: 10 },
  volumeMounts: ['data', 'datalog'].map((folder) => ({
    name: 'data',
    mountPath: `/${folder}`,
    subPath: folder,
  })),
};
const objects = [
  { apiVersion: 'v1', kind: 'Namespace', metadata: { name } },
  {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: 'zk' },
    spec: { clusterIP: 'None', publishNotReadyAddresses: true, selector: labels },
  },
  {
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    metadata: { name: 'zk' },
    spec: {
      replicas: ids.length,
      serviceName: 'zk',
      podManagementPolicy: 'OrderedReady',
      selector: { matchLabels: labels },
      template: {
        metadata: { labels },
        spec: {
          terminationGracePeriodSeconds: 2,
          securityContext: { fsGroup: 1000 },
          containers: [{ name: 'agent', image, command: ['sleep', '86400'] }, server],
        },
      },
      volumeClaimTemplates: [
        {
          metadata: { name: 'data' },
          spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
        },
      ],
    },
  },
];

/** A sidecar comes first, and the server runs as another user than its image. */
function statefulSet(context: string): Target {
  const kubectl = ['kubectl', '--context', context, '-n', name];
  const pods = (fields: string) =>
    run([...kubectl, 'get', 'pods', '-o', `jsonpath={range .items[*]}${fields} {end}`]);
  return {
    sources: [`k8s://${name}/statefulset/zk?context=${context}`],
    sudo: false,
    create: () =>
      run([...kubectl, 'apply', '--validate=false', '-f', '-'], {
        apiVersion: 'v1',
        kind: 'List',
        items: objects,
      }),
    remove: () => run([...kubectl, 'delete', 'namespace', name, '--wait=false']),
    log: (index) => run([...kubectl, 'logs', '--tail=100', `zk-${index}`, '-c', server.name]),
    async worsen() {
      await run([...kubectl, 'delete', 'pod', 'zk-2']);
      expect(await pods('{.metadata.name}')).toBe('zk-0 zk-1');
    },
    expectRestored: () =>
      expect
        .poll(
          () => pods('{.metadata.name},{.metadata.ownerReferences[0].name},{.spec.containers[-1].image}'),
          patiently,
        )
        .toBe(ids.map((id) => `zk-${id - 1},zk,${image}`).join(' ')),
  };
}

export function targetName() {
  const [, kind, address] = /^(docker|k8s|ssh):(\w.*)$/.exec(process.env['MUSTER_TEST_TARGET'] ?? '') ?? [];
  if (address === undefined)
    throw new Error('MUSTER_TEST_TARGET must be docker:CONTEXT, k8s:CONTEXT or ssh:HOST,HOST,HOST.');
  return { kind, address };
}

export function namedTarget(): Target {
  const { kind, address } = targetName();
  return (kind === 'docker' ? compose : kind === 'k8s' ? statefulSet : systemd)(address);
}

// @module-tag slow-file
import { describe, expect, it } from 'vitest';
import { stringify } from 'yaml';
import { failure, serverLine } from '../testing/excerpts.ts';
import { diagnoseFiles } from '../testing/outages.ts';

const addresses = ['ash', 'elm', 'oak'].map((host) => `${host}:2888:3888`);
const list = addresses.map((address, index) => `server.${index + 1}=${address};2181`).join(' ');

const official = (id: unknown, servers = list) => ({
  image: 'zookeeper:3.9',
  environment: { ZOO_MY_ID: id, ZOO_SERVERS: servers },
});
const bitnami = (id: number, changes = {}) => ({
  image: 'docker.io/bitnami/zookeeper:3.8',
  environment: {
    ALLOW_ANONYMOUS_LOGIN: 'yes',
    ZOO_LISTEN_ALLIPS_ENABLED: 'yes',
    ZOO_SERVER_ID: id,
    ZOO_SERVERS: addresses.join(),
    ...changes,
  },
});
const confluent = (id: number, changes = {}) => ({
  image: 'confluentinc/cp-zookeeper:7.6.0',
  environment: {
    ZOOKEEPER_CLIENT_PORT: 2181,
    ZOOKEEPER_SERVER_ID: id,
    ZOOKEEPER_SERVERS: addresses.join(';'),
    ...changes,
  },
});
const compose = (service: (id: number) => object, others = {}) =>
  stringify({ services: { ash: service(1), elm: service(2), oak: service(3), ...others } });
const withFields = (fields: (id: number) => object) => compose((id) => ({ ...official(id), ...fields(id) }));
const withKafka = (address: string) =>
  compose(official, { kafka: { image: 'kafka', environment: [`KAFKA_ZOOKEEPER_CONNECT=${address}`] } });
function statefulSet(
  { image, environment }: { image: string; environment: object },
  fields = {},
  replicas = 3,
) {
  const env = Object.entries(environment).map(([name, value]) => ({ name, value }));
  return {
    kind: 'StatefulSet',
    metadata: { name: 'zk' },
    spec: { replicas, template: { spec: { containers: [{ name: 'zk', image, env, ...fields }] } } },
  };
}
const diagnose = (paste: string) => diagnoseFiles({ paste });

it.each([
  ['duplicateId', 'own `ZOO_MY_ID`', compose(() => official(undefined))],
  [
    'duplicateId',
    'own `ZOO_SERVER_ID`',
    compose((id) => bitnami(id, { ZOO_SERVER_ID: undefined, ZOO_MY_ID: id })),
  ],
  ['duplicateId', 'All replicas', stringify(statefulSet(official(1)))],
  ['idNotInPeerList', '`ZOOKEEPER_SERVERS` (1, 2, 3)', compose((id) => confluent(10 + id))],
  [
    'serverListsDiffer',
    'same servers',
    compose((id) => official(id, id === 1 ? list.replace(/ \S+$/, '') : list)),
  ],
  ['invalidConfiguration', 'Append `;2181`', compose((id) => official(id, list.replaceAll(';2181', '')))],
  ['invalidConfiguration', '3888;2181 server.2', compose((id) => official(id, `"${list}"`))],
  ['invalidConfiguration', '3888 server.2', withFields(() => ({ image: 'zookeeper:3.4.14' }))],
  ['invalidConfiguration', '3888,zk2', compose((id) => bitnami(id, { ZOO_SERVERS: list }))],
  [
    'invalidConfiguration',
    '3888;zk2',
    compose((id) => confluent(id, { ZOOKEEPER_SERVERS: addresses.join() })),
  ],
  [
    'invalidConfiguration',
    '`ZOOKEEPER_TICK_TIME`',
    compose((id) => confluent(id, { ZOOKEEPER_TICK_TIME: '2s' })),
  ],
  ['invalidConfiguration', 'value of `ZOO_MY_ID`', compose((id) => official(`zk-${id}`))],
  ['invalidConfiguration', 'Set `ZOOKEEPER_CLIENT_PORT`', 'docker run -d confluentinc/cp-zookeeper'],
  ['invalidConfiguration', 'ALLOW_ANONYMOUS_LOGIN', 'docker run --rm bitnami/zookeeper'],
  ['invalidConfiguration', 'ALLOW_ANONYMOUS_LOGIN', 'ash:\n  image: bitnami/zookeeper\n  restart: always\n'],
  ['invalidConfiguration', 'ALLOW_ANONYMOUS_LOGIN', '- name: ash\n  image: bitnami/zookeeper\n'],
  ['invalidConfiguration', 'the client port', compose((id) => official(id, list.replaceAll('2888', '2181')))],
  ['invalidConfiguration', 'loopback', compose((id) => official(id, list.replace('ash', '0.0.0.0')))],
  ['invalidConfiguration', 'with another `ZOO_MY_ID`', compose((id) => official(4 - id))],
  [
    'invalidConfiguration',
    'lists for itself',
    compose((id) => official(id, list.replaceAll('3888', `388${id}`))),
  ],
  [
    'invalidConfiguration',
    'one folder',
    withFields((id) => ({ volumes: [`./${id}:/data`, `./${id}/:/datalog`] })),
  ],
  [
    'invalidConfiguration',
    'its own volume',
    withFields(() => ({ volumes: [{ source: 'zk', target: '/data' }] })),
  ],
  ['permissionDenied', '`/data`', 'docker run --mount src=zk,dst=/data,readonly zookeeper'],
  [
    'permissionDenied',
    '`/data/a`',
    "docker run zookeeper\nmkdir: cannot create directory '/data/a': Permission denied",
  ],
  ['addressInUse', 'port 2181', withFields(() => ({ ports: ['2181:2181'] }))],
  [
    'noQuorum',
    'names 3 pods',
    stringify(statefulSet(official(1, list.replace(/(\d)=\w+/g, '$1=zk-$1.zk')), {}, 1)),
  ],
  ['clientCannotConnect', '`ash:2181` in `KAFKA_ZOOKEEPER_CONNECT`', withKafka('localhost:2181')],
  ['clientCannotConnect', '`elm:2181`', withKafka('elm:22181/kafka')],
])('finds only %s, with a fix that has %s', async (cause, fix, paste) => {
  const { causes } = await diagnose(paste);
  expect(causes.map((it) => [it.cause, String(it.fix)])).toEqual([[cause, expect.stringContaining(fix)]]);
});

it.each([
  ['the official image', withKafka('ash:2181,elm:2181')],
  ['Bitnami’s image', compose(bitnami)],
  [
    'Bitnami’s explicit ids',
    compose((id) =>
      bitnami(id + 4, { ZOO_SERVERS: addresses.map((it, index) => `${it}::${index + 5}`).join(' ') }),
    ),
  ],
  ['Confluent’s image', compose(confluent)],
  ['an unresolved id', compose(() => official('$ID'))],
  ['an id that a script replaces', compose(() => official('__ID__'))],
  ['an unresolved list', compose((id) => official(id, '{{ servers }}'))],
  ['variables from a file', compose(() => ({ image: 'bitnami/zookeeper', env_file: '.env' }))],
  ['an id from a command', stringify(statefulSet(official(1), { command: ['export ZOO_MY_ID=$N'] }))],
  ['an id from a volume', compose((id) => ({ ...official(undefined), volumes: [`./${id}:/data`] }))],
  ['the hosts of a swarm', withFields(() => ({ deploy: {}, volumes: ['/zk:/data'] }))],
  ['two ensembles', compose(official, { fir: official(1, list.replace(/=\w+/g, '$&.example')) })],
  ['the environment of two starts', `ZOO_MY_ID=1\nZOO_SERVERS=${list}\n`.repeat(2)],
  ['the output of printenv', list],
  ['the values of a chart', 'zookeeper:\n  servers: 3\n  image: confluentinc/cp-zookeeper\n'],
  ['the values of a chart with ports', 'image: bitnami/zookeeper\nimageTag: 3.9\nports:\n- 2181\n'],
  [
    'a rendered chart with a hook',
    `kind: Role\nmetadata:\n  annotations:\n    policy: hook-failed\n---\n${stringify(statefulSet(official('$ID')))}`,
  ],
])('finds no cause in %s', async (_, paste) => {
  expect(await diagnose(paste)).toMatchObject({
    causes: [],
    notes: [],
    inputs: [{ kinds: ['containers'] }],
    unrecognized: [],
  });
});

it.each([
  ['wildcardHost', `ZOO_SERVERS: ${list.replace('ash', '0.0.0.0')}`],
  ['wildcardHost', list.replace('ash', '0.0.0.0').replaceAll(' ', '\n')],
  ['ignoredVariable', compose(() => ({ ...official(9), volumes: ['./zoo.cfg:/conf/zoo.cfg'] }))],
  ['otherImageVariable', 'docker run -e ZOO_SERVER_ID=2 zookeeper'],
  ['unknownName', compose((id) => official(id, list.replace('elm', 'elk')))],
  ['hostAddress', `docker run -p 3888:3888 -e 'ZOO_SERVERS=${list.replace('ash', '192.0.2.1')}' zookeeper`],
  ['unlistedId', compose((id) => ({ ...official(id + 5), volumes: ['./conf:/conf'] }))],
  ['unusedPort', 'docker run -p 2182:2182 zookeeper'],
  ['missingVolume', 'docker run -v zk:/data zookeeper'],
  ['standaloneReplicas', stringify(statefulSet({ image: 'zookeeper', environment: {} }))],
  ['unlistedServers', compose((id) => ({ image: 'zookeeper', environment: { ZOO_MY_ID: id } }))],
  ['unlistedId', compose((id) => ({ ...official(id + 5), image: 'example/coordinator' }))],
  ['unlistedId', compose((id) => official(id + 5)) + serverLine('leading - broadcast', 0, 'INFO')],
])('lists %s only as a risk', async (risk, paste) => {
  expect(await diagnose(paste)).toMatchObject({
    causes: [],
    risks: expect.arrayContaining([expect.objectContaining({ risk })]),
  });
});

describe('one mistake in every form', () => {
  const service = {
    image: 'zookeeper',
    environment: { ...official(7).environment, APP_PIN: 'ERROR hunter failed' },
  };
  const pairs = Object.entries(service.environment);
  const lines = (format: (name: string, value: unknown) => string) =>
    pairs.map(([name, value]) => `${format(name, value)}\n`).join('');
  const file = stringify({ services: { ash: service } }, { lineWidth: 50 });
  const pod = statefulSet(service, {}, 1);

  it.each([
    ['Compose', file],
    ['Windows', `\ufeff${file.replaceAll('\n', '\r\n')}`],
    [
      'Markdown',
      `It fails:\n\`\`\`yaml\n${file}\`\`\`\n${failure('java.lang.RuntimeException: My id 7 not in the peer list')}`,
    ],
    ['an anchor', `x-zk: &zk\n${stringify(service).replace(/^/gm, '  ')}\nservices:\n  ash:\n    <<: *zk\n`],
    ['an unknown anchor', `${file}    logging: *logs\n`],
    ['Kubernetes', `kind: Secret\nstringData:\n  pin: hunter failed\n---\n${stringify(pod)}`],
    ['JSON', JSON.stringify(pod, null, 2)],
    ['a template', stringify(pod).replace('  replicas', '  {{- if .on }}\n  replicas')],
    [
      'docker run',
      `$ sudo docker run -dit --restart always \\\n${lines((name, value) => ` -e ${name}="${value}" \\`)} zookeeper`,
    ],
    ['env', lines((name, value) => `${name}=${value}`)],
    ['kubectl describe', `Environment:\n${lines((name, value) => `  ${name}:   ${value}`)}`],
    ['docker inspect', `"Env": [\n${lines((name, value) => `  "${name}=${value}",`)}]`],
  ])('%s gives the variable and its line, and no other value', async (_, paste) => {
    const diagnosis = await diagnose(paste);
    expect(String(diagnosis.fix)).toMatch(/Set `ZOO_MY_ID`.*\(1, 2, 3\)/);
    expect(paste.split('\n')[(diagnosis.causes[0]?.evidence[0]?.line ?? 0) - 1]).toMatch(
      /ZOO_MY_ID|docker run/,
    );
    expect(JSON.stringify(diagnosis)).not.toContain('hunter');
  });
});

describe('a ConfigMap', () => {
  const configMap = (data: object) => ({
    apiVersion: 'v1',
    data,
    kind: 'ConfigMap',
    metadata: { name: 'zookeeper', annotations: { applied: `${JSON.stringify({ data })}\n` } },
  });
  const pods = statefulSet(official('$ID'), { volumeMounts: [{ name: 'files', mountPath: '/conf' }] });
  const script = 'clientPort="2181"\ntest -f /data/myid || echo "/data/myid file is missing"\n';
  const settings = 'dataDir=/data\nclientPort=2181\nautopurge.purgeInterval=1\n';
  const others = {
    'start.sh': script,
    'write-config': `#!/bin/sh\n${script}`,
    'log4j.properties': 'log4j.logger.org.apache.zookeeper=WARN\n',
    initLimit: '10',
  };

  describe.each<[string, (map: object) => string]>([
    ['alone', (map) => stringify(map)],
    ['in a manifest', (map) => `${stringify(pods)}---\n${stringify(map)}`],
    ['in a list', (map) => stringify({ items: [map, pods], kind: 'List' })],
    ['with quoted values', (map) => stringify(map, { blockQuote: false })],
    ['from Windows', (map) => `\ufeff${stringify(map).replaceAll('\n', '\r\n')}`],
    ['as JSON', (map) => JSON.stringify(map, null, 2)],
  ])('%s', (_, format) => {
    it('has no problem in its scripts and other entries', async () => {
      const diagnosis = await diagnose(format(configMap({ ...others, 'zoo.cfg': settings })));
      expect(diagnosis).toMatchObject({ causes: [], notes: [], risks: [], unrecognized: [] });
    });

    it('has its zoo.cfg checked', async () => {
      const paste = format(configMap({ ...others, 'zoo.cfg': `tickTime=2s\n${settings}` }));
      const line = paste.split('\n').findIndex((text) => text.includes('tickTime')) + 1;
      expect((await diagnose(paste)).causes).toMatchObject([
        { cause: 'invalidConfiguration', evidence: [{ text: 'tickTime=2s', line }] },
      ]);
    });
  });

  it('has no configuration if only its scripts assign settings', async () => {
    expect(await diagnose(stringify(configMap(others)))).toMatchObject({ causes: [], inputs: [] });
  });

  it('has its variables checked', async () => {
    const { fix } = await diagnose(stringify(configMap({ ...others, ...official('7').environment })));
    expect(String(fix)).toContain('Set `ZOO_MY_ID`');
  });

  it('does not hide the log that follows it', async () => {
    const log = failure('java.io.IOException: No space left on device');
    expect((await diagnose(stringify(configMap(others)) + log)).causes).toMatchObject([
      { cause: 'diskFull' },
    ]);
  });

  it('gets no advice about a variable that its zoo.cfg replaces', async () => {
    const map = configMap({ 'zoo.cfg': `${settings}skipACL=yes\n` });
    const { risks } = await diagnose(`${stringify(pods)}---\n${stringify(map)}`);
    expect(risks.map(({ what }) => String(what))).toEqual([expect.stringMatching(/^(?!.*ZOO_).*skipACL/)]);
  });
});

it('omits a variable that wrong indentation has joined to the server list', async () => {
  const diagnosis = await diagnose(
    `image: zookeeper\nenvironment:\n- ZOO_SERVERS=${list}\n  - APP_PIN=hunter`,
  );
  expect(diagnosis.verdict).toBe('active');
  expect(JSON.stringify(diagnosis)).not.toContain('hunter');
});

it('names the image’s variable in the fix for a logged error', async () => {
  const { fix } = await diagnose(
    compose(confluent) + failure('java.net.BindException: Cannot assign requested address'),
  );
  expect(String(fix)).toContain('`ZOOKEEPER_QUORUM_LISTEN_ON_ALL_IPS`');
});

it('takes the release of an image without a tag from the log', async () => {
  const paste = `docker run -e 'ZOO_SERVERS=${list.replaceAll(';2181', '')}' zookeeper\n`;
  const log = serverLine('Server environment:zookeeper.version=3.4.14', 0, 'INFO');
  expect([(await diagnose(paste)).verdict, (await diagnose(paste + log)).verdict]).toEqual([
    'active',
    'unknown',
  ]);
});

it('says that a definition is not valid YAML', async () => {
  const { unrecognized } = await diagnose('services:\n\tash:\n\t\timage: zookeeper\n');
  expect(String(unrecognized[0]?.reason)).toContain('The YAML from line 1 is invalid');
});

it('rejects several servers on one line of zoo.cfg', async () => {
  expect((await diagnoseFiles({ 'zoo.cfg': list })).causes).toMatchObject([
    { cause: 'invalidConfiguration' },
  ]);
});

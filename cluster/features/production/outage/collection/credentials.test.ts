// @module-tag slow-file
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { writeEvidence } from '../diagnosis/testing/outages.ts';
import { credentialFacts } from './testing/credential-facts.ts';

const module = 'org.apache.zookeeper.server.auth.DigestLoginModule required';
const server = `QuorumServer { ${module} user_zk="top//secret;" user_b=other; };`;
const learner = (password: string) => `QuorumLearner {\r\n ${module}\n username=zk password=${password};\n};`;

function read(text: string, hasSource = true) {
  const folder = writeEvidence({ 'zoo.cfg': 'tickTime=2000\n', 'jaas.conf': text });
  return credentialFacts({ config: join(folder, 'zoo.cfg'), jaas: join(folder, 'jaas.conf'), hasSource });
}

describe('a JAAS file', { tags: ['linux'] }, () => {
  it('gives equal digests for equal logins, and no password', () => {
    const facts = read(`/* a "note" * } */ ${server} // another {\n${learner('"top//secret;"')}`);
    const digestIn = (section = '') => /sends-(\w{32})/.exec(section)?.[1] ?? 'none';
    expect(facts['jaasServer']).toContain(`accepts-${digestIn(facts['jaasLearner'])}`);
    expect(facts['jaasServer']).not.toContain(digestIn(read(learner('"top//secret"'))['jaasLearner']));
    expect(JSON.stringify(facts)).not.toMatch(/secret|other/);
  });

  it('is unchanged after a rewrite with the content that an earlier check saw', () => {
    const folder = writeEvidence({ 'zoo.cfg': '', 'jaas.conf': server });
    const start = { config: join(folder, 'zoo.cfg'), jaas: join(folder, 'jaas.conf') };
    const { jaasChanged, fingerprint = '' } = credentialFacts(start);
    expect(jaasChanged).toBe('yes');
    expect(credentialFacts({ ...start, known: fingerprint })).not.toHaveProperty('jaasChanged');
  });

  it('gives no digest in a printed script, whose key could be saved', () => {
    expect(read(server, false)['jaasServer']).toBe('digestModule accepts-opaque accepts-opaque');
  });

  it.each([
    server.slice(0, -1),
    server.replace('; }', ' }'),
    server.replace('required', 'needed'),
    `# note\n${server}`,
    server + server,
    learner('1234'),
    learner('"open'),
  ])('is unusable with a syntax error: %s', (text) => {
    expect(read(text)).toMatchObject({ jaasState: 'unusable', jaasServer: '', jaasLearner: '' });
  });
});

it('returns of a PEM file only its certificates, and of the AdminServer only TLS settings', {
  tags: ['linux'],
}, () => {
  const pem = ['PRIVATE KEY', 'CERTIFICATE'].map(
    (kind) => `-----BEGIN ${kind}-----\n${kind.slice(0, 4)}DATA\n-----END ${kind}-----\n`,
  );
  const folder = writeEvidence({ 'key.pem': pem.join('') });
  const settings = ['secureClientPort=2281', `ssl.keyStore.location=${folder}/key.pem`];
  const config = join(writeEvidence({ 'zoo.cfg': settings.join('\n') }), 'zoo.cfg');
  const properties = ['keyStore.password" : "hunter22', 'protocol" : "TLSv1.3'].map(
    (it) => `"zookeeper.ssl.quorum.${it}"`,
  );
  const facts = JSON.stringify(credentialFacts({ config, adminAnswer: properties.join('\n') }));
  expect(facts).toMatch(/TLSv1\.3.*CERTDATA/);
  expect(facts).not.toMatch(/PRIVDATA|hunter22/);
});

it('names the settings that the process shares with an edited configuration, and those that it lacks', {
  tags: ['linux'],
}, () => {
  const config = join(
    writeEvidence({ 'zoo.cfg': 'authProvider.1=A\nsnapCount=9\nssl.keyStore.password=hunter22\n' }),
    'zoo.cfg',
  );
  const properties = [
    'authProvider.1=A',
    'snapCount=5',
    'ssl.keyStore.password=hunter22',
    'skipACL=yes',
    'log.dir=/logs',
    'authProvider.x509=B',
    'server.1=zk-1:2888:3888',
  ];
  const adminAnswer = [
    ...properties.map((it) => `"zookeeper.${it.replace('=', '" : "')}"`),
    '"max_client_cnxns" : 500,',
  ].join('\n');
  const factsWith = (flag: string) =>
    credentialFacts({ config, adminAnswer, setup: `java_arguments() { echo ${flag}; }` });
  expect(factsWith('-Dzookeeper.log.dir=/logs')).toMatchObject({
    sameSettings: ' authProvider.1 ssl.keyStore.password',
    removedSettings: ' skipACL',
    areSettingsCompared: 'yes',
    reportedLimits: 'maxClientCnxns=500',
  });
  expect(factsWith('@flags')).not.toHaveProperty('areSettingsCompared');
});

it.each([
  ['true', ['CERTDATA', undefined]],
  ['false', [undefined, 'yes']],
])(
  'makes a handshake after a change of a store only if the server has had a TLS client: %s',
  { tags: ['linux'] },
  (hadClient, expected) => {
    const folder = writeEvidence({ 'key.pem': '' });
    const config = join(
      writeEvidence({ 'zoo.cfg': `secureClientPort=8080\nssl.keyStore.location=${folder}/key.pem\n` }),
      'zoo.cfg',
    );
    const setup = `had_tls_client() { ${hadClient}; }; have() { :; }
    bounded() { printf '%s\\n' '-----BEGIN CERTIFICATE-----' CERTDATA '-----END CERTIFICATE-----'; }`;
    const { servedCertificates, hadNoTlsClient } = credentialFacts({ config, setup });
    expect([servedCertificates?.trim(), hadNoTlsClient]).toEqual(expected);
  },
);

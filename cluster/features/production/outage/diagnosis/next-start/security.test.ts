// @module-tag slow-file
import { describe, expect, it } from 'vitest';
import { type Identity, issue } from '../testing/certificates.ts';
import { judgeFirst, type ServerEvidence } from '../testing/serving-ensemble.ts';
import { securityObstacles } from './security.ts';

const merge = (...parts: ServerEvidence[]): ServerEvidence => ({
  ...Object.assign({}, ...parts),
  config: parts.flatMap(({ config = [] }) => config),
  facts: parts.flatMap(({ facts = [] }) => facts),
});
const facts = (...lines: string[]): ServerEvidence => ({ facts: lines });
const config = (...lines: string[]): ServerEvidence => ({ config: lines });
const edited = facts('editedConfig=yes');
const changed = (name: string) => facts(`${name}Changed=yes`);
const file = (name: string, state = 'usable') => facts(`${name}File=/conf/${name}`, `${name}State=${state}`);

/** Every server has `common`, and then its own part. */
const judge = (common: ServerEvidence, ...own: ServerEvidence[]) =>
  judgeFirst(
    securityObstacles,
    [0, 1, 2].map((index) => merge(common, own[index] ?? {})),
  );

const hosts = ['zk-1', 'zk-2', 'zk-3'];
const [authority, foreign] = [issue('authority'), issue('foreign')];
const leaf = (request: Parameters<typeof issue>[1] = {}) =>
  issue('zk', { issuer: authority, hosts, ...request });
const store = (name: string, ...chain: Identity[]) =>
  merge(
    file(name),
    facts(`${name}InUse=yes`, `${name}Certificates=${chain.map(({ certificate }) => certificate).join(' ')}`),
  );
const renewed = (...chain: Identity[]) => merge(store('quorum', ...chain), changed('quorum'));
const trusting = (...chain: Identity[]) => merge(store('quorumTrust', ...chain), changed('quorumTrust'));
const stores = merge(
  store('quorum', leaf()),
  store('quorumTrust', authority),
  facts(`listedAddresses=${hosts.map((it, index) => `${it},10.0.0.${index},${it}`).join(' ')}`),
);
const jaas = merge(
  file('jaas'),
  facts('jvmFlags=-Djava.security.auth.login.config=/conf/jaas', 'comparisonId=1'),
  facts('jaasLearner=digestModule sends-a', 'jaasServer=digestModule accepts-a'),
);

const protocols = {
  TLS: {
    files: stores,
    lines: (stage: number) => [`sslQuorum=${stage >= 2}`, `portUnification=${stage === 1 || stage === 2}`],
    log: (stage: number) => [
      `Using ${stage >= 2 ? 'TLS encrypted' : 'insecure (non-TLS)'} quorum communication`,
      `Port unification ${stage === 1 || stage === 2 ? 'enabled' : 'disabled'}`,
    ],
  },
  SASL: {
    files: jaas,
    lines: (stage: number) =>
      ['enableSasl', 'learnerRequireSasl', 'serverRequireSasl'].map(
        (it, index) => `quorum.auth.${it}=${stage > index}`,
      ),
    log: (stage: number): string[] =>
      stage === 0
        ? ['QuorumPeer communication is not secured! (SASL auth disabled)']
        : protocols.SASL.lines(stage).map((it) => it.replace('=', ' set to ')),
  },
};
const stages = [0, 1, 2, 3];

describe.each(Object.entries(protocols))('the stages of %s', (name, { files, lines, log }) => {
  const logged = (stage: number) => ({
    log: [...log(stage), ...(name === 'TLS' ? [] : protocols.TLS.log(0))],
  });

  it.each(stages)('accepts only the neighbours of stage %i, by the log or an unedited peer', (running) => {
    for (const next of stages) {
      const expected = Math.abs(next - running) <= 1 ? /^yes/ : /^no.*first restart every server with/;
      const [edit, unedited] = [merge(edited, config(...lines(next))), config(...lines(running))];
      expect(judge(merge(files, edit, logged(running)))).toMatch(expected);
      expect(judge(files, edit, unedited, unedited)).toMatch(expected);
    }
  });

  it('names the stage that must come first', () => {
    expect(judge(merge(files, edited, logged(3)))).toContain(lines(2).join(', '));
  });

  it('does not assume that the switches were off, but continues after the first server', () => {
    expect(judge(merge(files, edited))).toMatch(new RegExp(`^unknown.*quorum ${name}`));
    expect(judge(merge(files, config(...lines(2))), edited, {}, edited)).toBe('yes');
  });
});

it('knows from the system properties that a process has no quorum TLS', () => {
  const reported = (path: string) =>
    facts(`tlsProperties=ssl.quorum.keyStore.location=${path}\tssl.quorum.context.supplier.class=`);
  expect(judge(merge(edited, reported('')))).toBe('yes');
  expect(judge(merge(edited, reported('/conf/quorum')))).toMatch(/^unknown/);
});

const withTls = merge(stores, config('sslQuorum=true'));
const intermediate = issue('intermediate', { issuer: authority, isAuthority: true });
const ordinary = leaf();
const serverAuthOnly = { 37: '300a06082b06010505070301' };

it.each<[string, RegExp, ServerEvidence]>([
  ['a renewal', /^yes/, renewed(leaf())],
  ['a chain', /^yes/, renewed(leaf({ issuer: intermediate }), intermediate)],
  ['an added authority', /^yes/, trusting(authority, foreign)],
  ['an incomplete chain', /^no.*does not trust/, renewed(leaf({ issuer: intermediate }))],
  ['an issuer that is no authority', /^no.*does not trust/, renewed(leaf({ issuer: ordinary }), ordinary)],
  ['another authority', /^no.*CN=foreign/, renewed(leaf({ issuer: foreign }))],
  [
    'another authority of the same name',
    /^no.*does not trust/,
    renewed(leaf({ issuer: issue('authority') })),
  ],
  ['a replaced authority', /^no.*does not trust/, trusting(foreign)],
  ['an expired certificate', /^no.*expired/, renewed(leaf({ years: [2020, 2021] }))],
  ['a future certificate', /^no.*not valid yet/, renewed(leaf({ years: [2030, 2031] }))],
  [
    'another key',
    /^no.*does not belong/,
    merge(renewed(leaf()), facts(`quorumPublicKey=${ordinary.publicKey}`)),
  ],
  ['no clientAuth', /^no.*clientAuth/, renewed(leaf({ extensions: serverAuthOnly }))],
  ['no digitalSignature', /^no.*digitalSignature/, renewed(leaf({ extensions: { 15: '03020520' } }))],
  ['other names', /^no.*none of its host names/, renewed(leaf({ hosts: ['other'] }))],
  ['other names on 3.9.3', /^yes/, merge(renewed(leaf({ hosts: ['other'] })), { version: '3.9.3' })],
  [
    'another reverse name',
    /^unknown.*names/,
    merge(renewed(leaf()), facts('listedAddresses=zk-1,10.0.0.1,other')),
  ],
  ['an unusable store', /^no.*cannot load/, file('quorumTrust', 'unusable')],
  ['an untested key', /^unknown.*test the key/, merge(renewed(leaf()), file('quorum', 'unverified'))],
  ['a dropped key store', /^no.*keyStore.location/, merge(renewed(), facts('quorumFile='))],
])('judges %s on every server and on one', (_, expected, change) => {
  expect(judge(merge(withTls, change))).toMatch(expected);
  const ofPeers = {
    ...(change.version && { version: change.version }),
    facts: change.facts?.filter((it) => it.startsWith('listed')) ?? [],
  };
  expect(judge(merge(withTls, ofPeers), change)).toMatch(expected);
});

it('does not take a changed trust store of a peer for the one that its process has', () => {
  const rotation = merge(renewed(leaf({ issuer: foreign })), trusting(authority, foreign));
  expect(judge(merge(withTls, rotation))).toMatch(/^unknown.*changed on zk-2/);
  expect(judge(merge(withTls, trusting(authority, foreign)), renewed(leaf({ issuer: foreign })))).toMatch(
    /^unknown/,
  );
  expect(judge(merge(withTls, trusting(authority, foreign)), renewed(leaf()))).toBe('yes');
});

it('checks a new certificate against the next trust store of a peer, and leaves other changes to that peer', () => {
  expect(judge(withTls, renewed(leaf()), trusting(foreign))).toMatch(/^no.*of zk-2 does not trust/);
  expect(judge(withTls, {}, trusting(foreign))).toBe('yes');
  expect(judge(withTls, {}, merge(trusting(foreign), config('sslQuorumReloadCertFiles=true')))).toMatch(
    /^no/,
  );
});

it('takes the stage and the stores of a process from an earlier check', () => {
  const seen = (...lines: string[]) =>
    merge(edited, facts(`recordedSettings=${['tickTime=2000', ...lines].join('\t')}`));
  expect(judge(seen(), {})).toBe('yes');
  expect(judge(seen('sslQuorum=true'), {})).toMatch(/^no.*TLS/);
  const oldStores = ['keyStore', 'trustStore'].map((name) => `ssl.quorum.${name}.location=/old.pem`);
  expect(judge(merge(withTls, seen('sslQuorum=true', ...oldStores)), {})).toMatch(/^unknown/);
});

const withSasl = merge(jaas, config(...protocols.SASL.lines(3)));
const login = (...lines: string[]) => merge(changed('jaas'), facts(...lines));
const withClients = merge(store('client', leaf()), store('clientTrust', authority), stores);
const client = (name: string, identity: Identity) => merge(store(name, identity), changed(name));

it.each<[string, RegExp, ServerEvidence, ServerEvidence]>([
  ['a rewritten JAAS file', /^yes/, withSasl, login()],
  ['a second user', /^yes/, withSasl, login('jaasServer=accepts-a accepts-b')],
  ['another password', /^no.*password of zk-1/, withSasl, login('jaasLearner=sends-b')],
  ['a removed user', /^no.*password of zk-2/, withSasl, login('jaasServer=accepts-b')],
  ['a removed section', /^no.*QuorumLearner/, withSasl, login('jaasLearner=')],
  ['a syntax error', /^no.*syntax/, withSasl, login('jaasState=unusable')],
  ['a dropped flag', /^no.*needs a JAAS file/, withSasl, login('jaasFile=')],
  ['Kerberos', /^unknown.*only digest/, withSasl, login('jaasLearner=otherModule')],
  ['a lost keytab', /^no.*keytab/, withSasl, file('jaasServerKeyTab', 'unusable')],
  ['digests of another check', /^unknown.*could not compare/, withSasl, login('comparisonId=2')],
  [
    'a new login on every server',
    /^unknown.*changed on/,
    merge(withSasl, login('jaasLearner=sends-b', 'jaasServer=accepts-b')),
    {},
  ],
  [
    'a renewed client certificate',
    /^yes/,
    withClients,
    client('client', leaf({ extensions: serverAuthOnly })),
  ],
  [
    'an expired client certificate',
    /^no.*expired/,
    withClients,
    client('client', leaf({ years: [2020, 2021] })),
  ],
  ['a client key store that is no longer set', /^no.*ssl\.keyStore\.location/, {}, changed('client')],
  [
    'new cipher suites',
    /^unknown.*ciphersuites/,
    withTls,
    facts('nextStart=launched', 'nextFlags=-Dzookeeper.ssl.quorum.ciphersuites=A'),
  ],
  ['a secure port without Netty', /^no.*Netty/, {}, merge(edited, config('secureClientPort=2281'))],
  ['two addresses', /^no.*multiAddress/, {}, { list: ['server.1=zk-1:2888:3888|b:2888:3888'] }],
  [
    'multiAddress beside 3.5',
    /^no.*before 3.6/,
    { version: '3.5.9' },
    merge(config('multiAddress.enabled=true'), { version: '3.6.4' }),
  ],
])('judges %s', (_, expected, common, change) => {
  expect(judge(common, change)).toMatch(expected);
});

it('does not take cipher suites for tested that no process has negotiated', () => {
  const at = (stage: number) =>
    merge(config(...protocols.TLS.lines(stage)), { log: protocols.TLS.log(stage) });
  const [suites, next] = [
    merge(stores, config('ssl.quorum.ciphersuites=A')),
    merge(at(2), edited, { log: protocols.TLS.log(1) }),
  ];
  expect(judge(suites, next, at(1), at(1))).toMatch(/^unknown.*ciphersuites/);
  expect(judge(suites, next, at(2), at(1))).toBe('yes');
});

it('calls the quorum certificate expired that the process of the leader still uses', () => {
  const expired = leaf({ years: [2020, 2021] });
  const stale = merge(renewed(leaf()), facts(`recordedQuorumCertificates=${expired.certificate}`));
  expect(judge(withTls, {}, {}, stale)).toMatch(/^no.*zk-3 uses a quorum certificate that expired at 2021/);
  expect(judge(withTls, {}, {}, store('quorum', expired))).toMatch(/^no.*zk-3 uses/);
  expect(judge(withTls, {}, stale)).toBe('yes');
  expect(judge(withTls, {}, {}, merge(stale, config('sslQuorumReloadCertFiles=true')))).not.toContain(
    'expired',
  );
});

import { expect, it } from 'vitest';
import { judgeFirst, participantOf, type ServerEvidence } from '../testing/serving-ensemble.ts';
import { commandObstacles } from './command.ts';
import { pendingChanges } from './pending-changes.ts';
import { changeObstacles } from './reported-changes.ts';

const changed = (name: string) => [`${name}File=/conf/file`, `${name}Changed=yes`];
const judge = (evidence: ServerEvidence) => [
  judgeFirst(changeObstacles, [evidence]),
  String(pendingChanges(participantOf(1, evidence))),
];

it.each<[string, readonly string[], RegExp]>([
  ['a JAAS file', changed('jaas'), /^unknown.*\/conf\/file.*could no longer log in/],
  ['the keytab for clients', changed('jaasClientsKeyTab'), /^unknown.*could no longer log in/],
  ['the key store for clients', changed('client'), /^unknown: The key store \/conf\/file.*no longer connect/],
  ['the trust store for clients', changed('clientTrust'), /^unknown: The trust store.*no longer connect/],
  ['a kind of file without a rule', changed('future'), /^unknown.*no check.*\/conf\/file/],
  [
    'a list without a rule',
    ['changedFiles=/conf/file\t/conf/other'],
    /^unknown.*\/conf\/file, \/conf\/other/,
  ],
  ['a quorum store, which another check judges', changed('quorum'), /^yes/],
  ['a password file, which another check judges', changed('clientPassword'), /^yes/],
  ['a script, which another check judges', ['editedFiles=/conf/file', 'changedJars=yes'], /^yes/],
])('lists %s as pending, and judges it', (_, facts, verdict) => {
  expect(judge({ facts })).toEqual([
    expect.stringMatching(verdict),
    expect.stringContaining('Changed after the start: /conf/file'),
  ]);
});

it.each([
  ['editedFuture=yes', 'editedFuture'],
  ['jaasChanged=yes', 'java.security.auth.login.config'],
  ['changedSecrets=superDigest', 'superDigest'],
])('names %s although it has no file', (fact, subject) => {
  expect(judge({ facts: [fact] })).toEqual([
    expect.stringMatching(`^unknown.*${subject}`),
    expect.stringContaining(subject),
  ]);
});

it('finds nothing in unchanged files and empty facts', () => {
  expect(judge({ facts: ['jaasFile=/conf/file', 'editedMyid=yes', 'changedFiles= '] })).toEqual(['yes', '']);
});

it('notices from an earlier check that the configuration names another store, if TLS uses it', () => {
  const config = ['ssl.trustStore.location=/conf/file'];
  const facts = ['clientTrustFile=/conf/file', 'recordedSettings=ssl.trustStore.location=/conf/old'];
  expect(judge({ config, facts: [...facts, 'clientTrustInUse=yes'] })[0]).toMatch(
    /^unknown: The trust store/,
  );
  expect(judge({ config, facts })[0]).toBe('yes');
});

it.each([
  ['', '-Dzookeeper.authProvider.1=Sasl', /^yes/],
  ['-Dzookeeper.authProvider.1=Sasl', '-Dzookeeper.authProvider.1=X509', /^unknown.*authProvider/],
  ['', '-Dzookeeper.sasl.serverconfig=Other', /^unknown.*serverconfig/],
  ['-Dzookeeper.superUser=ann', '-Dzookeeper.superUser=bob', /^unknown.*superUser/],
  ['', '-Djava.security.auth.login.config=/conf/file', /^yes/],
])('judges the change of the flag "%s" to "%s"', (running, next, verdict) => {
  const facts = [`jvmFlags=${running}`, 'nextStart=launched', `nextFlags=${next}`];
  expect(judgeFirst(commandObstacles, [{ facts }])).toMatch(verdict);
});

/** The cause follows from the specific error, whatever lines surround it. */
// @module-tag sampled

import { expect, it } from 'vitest';
import { tlsProbeName } from '#base/tls-probe-name.ts';
import { sampleSize } from '#build/sample-size.ts';
import { excerpts, serverLine } from '../testing/excerpts.ts';
import { withoutHeaders } from '../testing/forms.ts';
import {
  clientLogs,
  diagnoseFiles,
  expectations,
  loginLogs,
  outageLogs,
  refusalLogs,
} from '../testing/outages.ts';

type Logs = Readonly<Record<string, string>>;

const generalErrors = [
  'sed: /etc/motd: No such file or directory',
  '/entrypoint.sh: line 3: tput: command not found',
  "chown: changing ownership of '/mnt': Operation not permitted",
].join('\n');

const texts = [
  ...(await refusalLogs()),
  ...(await clientLogs()),
  ...(await loginLogs()),
  ...excerpts.map(([name, , text]) => [name, text] as const),
];
const fixtures: readonly (readonly [string, () => Promise<Logs>])[] = [
  ...Object.keys(expectations).map((name) => [name, () => outageLogs(name.replace('.tar.gz', ''))] as const),
  ...texts.map(([name, log]) => [name, async () => ({ log })] as const),
];
const step = Math.ceil(fixtures.length / sampleSize({ quick: 12, full: fixtures.length }));

async function causesIn(logs: Logs, change = (log: string) => log) {
  const files = Object.entries(logs).map(([name, log]) => [name, change(log)]);
  return (await diagnoseFiles(Object.fromEntries(files))).causes;
}

it.each(fixtures.filter((_, index) => index % step === 0))('keeps the cause of %s', async (_, read) => {
  const logs = await read();
  const [first, ...others] = await causesIn(logs);
  const [bare] = await causesIn(logs, withoutHeaders);
  // If only other lines show the cause, as with a duplicate id, the exception shows its consequence.
  const consequences = others.flatMap(({ cause, consequenceOf }) => (consequenceOf === null ? [] : cause));
  expect
    .soft([undefined, 'unexplainedError', first?.cause, ...consequences], 'the exceptions alone')
    .toContain(bare?.cause);
  if (first?.state !== 'active' || first.cause === 'unexplainedError') return;
  for (const change of [
    (log: string) => `${generalErrors}\n${log}`,
    (log: string) => `${log}\n${generalErrors}`,
  ]) {
    const [found] = await causesIn(logs, change);
    expect
      .soft([found?.cause, String(found?.fix)], 'with general errors')
      .toEqual([first.cause, String(first.fix)]);
  }
});

it.each([
  [
    'fix.blockedThreads',
    'Starting ZooKeeper\npthread_create failed (EPERM)\n# There is insufficient memory for the Java Runtime',
  ],
  [
    'fix.threadLimit',
    'Starting ZooKeeper\npthread_create failed (EAGAIN)\n# There is insufficient memory for the Java Runtime',
  ],
  [
    'fix.certificateExpired',
    'java.security.cert.CertificateExpiredException: NotAfter: Tue Mar 04 09:00:00 UTC 2025',
  ],
  [
    'fix.oldJava',
    'java.lang.NoSuchMethodError: java.nio.ByteBuffer.flip()\n\tat org.apache.zookeeper.server.A.b(A.java:1)',
  ],
  ['logNote.noClientPort', 'grep: : No such file or directory\nClient port not found in the server configs'],
  [
    'logNote.otherProtocol',
    `${serverLine('Close of session 0x0')}java.io.IOException: Unreasonable length = 1668247155`,
  ],
  [
    'logNote.clientLeft',
    `${serverLine('Unexpected exception', 0, 'WARN')}EndOfStreamException: Unable to read additional data from client`,
  ],
])('answers only with %s', async (key, log) => {
  const { causes, notes } = await diagnoseFiles({ log });
  expect([...causes.map(({ fix }) => fix), ...notes.map(({ what }) => what)]).toMatchObject([{ key }]);
});

it.each([
  { failedAt: [10, 11], expected: [] },
  { failedAt: [10, 11, 20], expected: ['tlsHandshake'] },
])('ignores only the failed handshakes of its own probe, among $failedAt', async ({ failedAt, expected }) => {
  const entry = (second: number, exception: string) =>
    `${serverLine('Exception caught', second, 'WARN').replace('QuorumPeer', 'NettyServerCnxnFactory')}javax.net.ssl.${exception}\n`;
  const log = [
    entry(10, `SSLProtocolException: Illegal server name, type=host_name(0), name=${tlsProbeName}`),
    ...failedAt.map((second) => entry(second, 'SSLHandshakeException: Empty client certificate chain')),
  ].join('');
  const { causes } = await diagnoseFiles({ log });
  expect(causes.map(({ cause }) => cause)).toEqual(expected);
});

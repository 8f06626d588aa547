import { expect, it } from 'vitest';
import { describeSocketError, withLocalNetworkAdvice } from './connection-failure.ts';

it.each([
  ['darwin', 'connect EHOSTUNREACH 10.0.0.1:2181', true],
  ['darwin', 'ssh: connect to host zk-1 port 22: No route to host', true],
  ['darwin', 'Connection refused', false],
  ['linux', 'connect EHOSTUNREACH 10.0.0.1:2181', false],
] as const)('names the setting for the local network on %s after "%s": %s', (platform, problem, isNamed) => {
  const text = String(withLocalNetworkAdvice(problem, platform));
  expect([text.startsWith(problem), text.includes('Privacy & Security > Local Network')]).toEqual([
    true,
    isNamed,
  ]);
});

it.each([
  ['CERT_HAS_EXPIRED', /server's TLS certificate.* has expired$/],
  ['CERT_NOT_YET_VALID', /server's TLS certificate.* is not yet valid$/],
  ['ERR_SSL_SSLV3_ALERT_CERTIFICATE_EXPIRED', /client certificate as expired$/],
])('says which certificate is out of date after %s', (code, expected) => {
  const error = Object.assign(new Error('TLS failed'), { code });
  expect(String(describeSocketError(error, { hasCertificate: true }).message)).toMatch(expected);
});

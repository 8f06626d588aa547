import { expect, it } from 'vitest';
import type { ConnectionSettings } from '#api/remote/connections.ts';
import { inEnglish } from '#base/testing/in-english.ts';
import { writeEvidence } from '#features/production/outage/diagnosis/testing/outages.ts';
import { ConnectionStore } from './connection-store.ts';
import { connectionTarget, defaultSettings } from './connection-target.ts';
import { pastedPasswordError } from './pasted-passwords.ts';

const plain = defaultSettings('zk1:2181');
const tls = { caFile: null, certificateFile: null, keyFile: null, verifiesHost: true };

function storeWith(connections: readonly object[], format = 1) {
  const folder = writeEvidence({ 'connections.json': JSON.stringify({ format, connections }) });
  return new ConnectionStore(`${folder}/connections.json`);
}

function fieldsWith(password: string): Partial<ConnectionSettings>[] {
  const addresses = [
    `app:${password}@zk1:2181`,
    `zk://app:${password}@zk1`,
    `zk1:2181/app?password=${password}`,
  ];
  return [
    ...addresses.flatMap((text) => [{ servers: text }, { name: text }, { ssh: text }, { adminPorts: text }]),
    ...(['digest', 'sasl', 'kerberos'] as const).map((scheme) => ({
      login: { scheme, user: `app:${password}` },
    })),
    ...[`https://app:${password}@host/a`, `/store.p12:${password}`].flatMap((file) => [
      ...Object.keys(tls)
        .slice(0, 3)
        .map((name) => ({ tls: { ...tls, [name]: file } })),
      { login: { scheme: 'kerberos', user: 'app', keytab: file } } as const,
    ]),
  ];
}

it.each(['hunter2', 'hunter/2', 'hunter@2', 'hunter:2', 'hunter,2'])(
  'neither stores nor repeats %s',
  (password) => {
    const store = storeWith([]);
    for (const field of fieldsWith(password)) {
      const settings = { ...plain, ...field };
      for (const result of [store.save(null, settings), connectionTarget(settings, '')]) {
        const text = JSON.stringify(inEnglish(result));
        expect(text, JSON.stringify(field)).toContain('appears to contain a password');
        expect(text).not.toContain('hunter');
      }
    }
    expect(store.all()).toMatchObject({ value: [] });
  },
);

it.each<Partial<ConnectionSettings>>([
  { servers: 'token-zk:2181,[::1]:2181/team@prod' },
  { name: 'ops@prod' },
  { ssh: 'ssh://ann@corp@bastion:2222' },
  { ssh: 'ann@::1' },
  { login: { scheme: 'kerberos', user: 'hbase/host@REALM', keytab: 'C:\\Users\\a@b\\hbase.keytab' } },
])('accepts %j', (field) => {
  expect(pastedPasswordError({ ...plain, ...field })).toBeNull();
});

it('drops a password that an earlier release saved with the user', () => {
  const store = storeWith([{ ...plain, id: 'a', login: { scheme: 'digest', user: 'app:hunter2' } }]);
  expect(store.all()).toMatchObject({ value: [{ login: { user: 'app' } }] });
});

it('refuses a password that was typed into the file, and does not repeat it', () => {
  const store = storeWith([{ ...plain, id: 'a', login: { scheme: 'digest', user: 'app:hunter2' } }], 2);
  const result = JSON.stringify(store.all());
  expect(result).toContain('connections.0.login.user: The login appears to contain a password');
  expect(result).not.toContain('hunter2');
});

import { expect, it } from 'vitest';
import { aclError, lostAccess, parseAclList } from './acl.ts';

const parse = (text: string) => parseAclList(text) ?? [];

it('splits a list at the commas between entries, but not inside a subject', () => {
  expect(parse('sasl:broker:cdrwa,x509:CN=a,OU=b:cr, ip:::1:r')).toEqual([
    { scheme: 'sasl', id: 'broker', permissions: 31 },
    { scheme: 'x509', id: 'CN=a,OU=b', permissions: 5 },
    { scheme: 'ip', id: '::1', permissions: 1 },
  ]);
});

it.each(['sasl:a,world:anyone:r', 'sasl:a,b:r', 'world:anyone:r,', 'world:anyone', 'world:anyone:rx'])(
  'rejects the list %s',
  (text) => {
    expect(parseAclList(text)).toBeNull();
  },
);

it.each([
  'digest:ann:secret:r',
  'digest:ann:x:r',
  'digest:ann:r',
  'sasl:ann:secret:r',
  'sasl:*:r',
  'x509:CN=a, OU=b:r',
  'x509:cn=a:r',
  'ip:0.0.0.0:r',
  'ip:localhost:r',
  'world:everyone:r',
])('refuses %s, without repeating a digest password', (text) => {
  const error = aclError('/a', parse(text));
  expect(error?.facts['reason']).toBe('unmatchableAcl');
  expect(text.startsWith('digest') ? JSON.stringify(error) : '').not.toContain('secret');
});

it.each([
  `digest:ann:${'a'.repeat(27)}=:r`,
  `digest:ann:${'a'.repeat(43)}=:r`,
  'sasl:kafka/host@EXAMPLE.COM:r',
  'x509:CN=Ann Lee,O=A\\, Inc.:r',
  'x509:spiffe-name:r',
  'ip:0.0.0.0/0:r',
  'auth::cdrwa',
])('accepts %s', (text) => {
  expect(parse(text)).toHaveLength(1);
  expect(aclError('/a', parse(text))).toBeNull();
});

it('describes the access that the caller loses', () => {
  const ann = [{ scheme: 'sasl', id: 'ann' }];
  expect(lostAccess(parse('sasl:ann:ra'), ann)).toEqual([]);
  expect(lostAccess(parse('sasl:bob:cdrwa'), ann).join(' ')).toMatch(/READ.*ADMIN/);
  expect(lostAccess(parse('world:anyone:r'), ann).join(' ')).toContain('super user');
});

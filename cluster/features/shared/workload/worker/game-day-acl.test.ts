// @module-tag slow-file
import { expect, it } from 'vitest';
import { formatAclEntry, parseAclList } from '#api/tree/acl.ts';
import { gameDayAcl } from './game-day-acl.ts';

it.each([
  ['world:anyone:cdrwa', null, 'world:anyone:cdrwa'],
  ['digest:app:hash:cdrwa,world:anyone:r', 'app:secret', 'digest:app:hash:cdrwa,world:anyone:r'],
  ['digest:app:hash:cr', 'app:secret', 'digest:app:hash:cr,auth::cdrwa'],
  ['digest:app:x:cdrw', 'app:secret', 'auth::cdrwa'],
  ['hidden', 'app:secret', 'auth::cdrwa'],
  ['ip:10.0.0.0/8:cdrw', null, 'ip:10.0.0.0/8:cdrw'],
  ['world:anyone:cr', null, undefined],
  ['hidden', null, undefined],
])('below %s, with the login %s, gives %s', (parent, digest, expected) => {
  const acl = gameDayAcl(parseAclList(parent), { digest, sasl: null, tls: null });
  expect(acl?.map(formatAclEntry).join()).toBe(expected);
});

/**
 * Independent implementation of the SASL DIGEST-MD5 client response (RFC 2831 §2.1.2), for testing the
 * server.
 */
import { createHash } from 'node:crypto';
import { encodeUtf8 } from '../../base/utf8.ts';

export const md5Hex = (text: string | Uint8Array) => createHash('md5').update(text).digest('hex');

/** The default user is bob. */
export function saslResponse(
  challenge: string,
  changed: Readonly<Record<string, string>> = {},
  password = 'secret',
): Uint8Array {
  const nonce = /nonce="([^"]+)"/.exec(challenge)?.[1] ?? '';
  const said = { username: 'bob', realm: 'zk-sasl-md5', nonce, uri: 'zookeeper/zk-sasl-md5', ...changed };
  const secret = createHash('md5')
    .update(Buffer.from(`${said.username}:zk-sasl-md5:${password}`, 'latin1'))
    .digest()
    .toString('latin1');
  const session = md5Hex(Buffer.from(`${secret}:${nonce}:abc:${said.username}`, 'latin1'));
  const digest = md5Hex(`${session}:${nonce}:00000001:abc:auth:${md5Hex(`AUTHENTICATE:${said.uri}`)}`);
  return encodeUtf8(
    `charset=utf-8,username="${said.username}",realm="${said.realm}",nonce="${said.nonce}",nc=00000001,` +
      `cnonce="abc",digest-uri="${said.uri}",maxbuf=65536,response=${digest},qop=auth,authzid="${said.username}"`,
  );
}

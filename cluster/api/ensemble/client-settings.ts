/** Client limits and authentication settings. ZooKeeper's name for each is given in parentheses. */
import { z } from 'zod';
import { clientFrameBytesLimit, clientFrameBytesMax } from '#base/limits.ts';

const dayMs = 24 * 60 * 60 * 1_000;

const onOff = z.enum(['on', 'off']);
const count = (bounds: { readonly min: number; readonly max: number }) =>
  z.number().int().min(bounds.min).max(bounds.max);

export const clientLimits = z.object({
  /** Largest packet a client may send, in bytes (`jute.maxbuffer`). */
  packetBytesMax: count({ min: 1024, max: clientFrameBytesLimit }),
  /** Limits of the negotiated session timeout (`minSessionTimeout`, `maxSessionTimeout`). */
  sessionTimeoutMinMs: count({ min: 2_000, max: dayMs }),
  sessionTimeoutMaxMs: count({ min: 2_000, max: dayMs }),
  /** Connections per member from one address; 0 disables the limit (`maxClientCnxns`). */
  connectionsPerAddressMax: count({ min: 0, max: 100_000 }),
  /** Connections to one member (`maxCnxns`). */
  connectionsMax: count({ min: 1, max: 100_000 }),
  /** Outstanding requests per session at which the member stops reading its socket. */
  requestsPerSessionMax: count({ min: 1, max: 100_000 }),
  /** Outstanding requests per member at which only idle sessions are read (`globalOutstandingLimit`). */
  requestsMax: count({ min: 1, max: 1_000_000 }),
  /** Allowed four-letter words, or `*` for all (`4lw.commands.whitelist`). */
  fourLetterWords: z.array(z.string().regex(/^(\*|[a-z]{4})$/)).max(64),
  /** Cleanup interval for empty containers and expired TTL znodes (`znode.container.checkIntervalMs`). */
  containerCheckMs: count({ min: 100, max: dayMs }),
  /** Whether a hard quota refuses the write that would exceed it (`enforceQuota`). */
  quotas: onOff,
  /** Whether a member without a quorum serves reads to clients that allow it (`readonlymode.enabled`). */
  readOnlyMode: onOff,
  /** The first of consecutive TLS ports; 0 picks free ports and null disables TLS (`secureClientPort`). */
  tlsPortBase: count({ min: 0, max: 65_535 }).nullable(),
  /** Whether a client certificate is required, optional or not requested (`ssl.clientAuth`). */
  tlsClientAuth: z.enum(['need', 'want', 'none']),
});
export type ClientSettings = z.infer<typeof clientLimits>;

export const clientDefaults: ClientSettings = {
  packetBytesMax: clientFrameBytesMax,
  sessionTimeoutMinMs: 4_000,
  sessionTimeoutMaxMs: 40_000,
  connectionsPerAddressMax: 1_000,
  connectionsMax: 20_000,
  requestsPerSessionMax: 1_000,
  requestsMax: 20_000,
  fourLetterWords: ['*'],
  containerCheckMs: 10_000,
  quotas: 'on',
  readOnlyMode: 'on',
  tlsPortBase: null,
  tlsClientAuth: 'need',
};

/** Subjects must be in RFC 2253 form, such as `CN=ann,O=home`, or they never match a certificate. */
const attribute = String.raw`(?:[A-Z]+=(?![ #])(?:[^,+\\]|\\.)+|[0-9.]+=#[0-9a-f]+)`;
const subject = new RegExp(`^${attribute}(?:[,+]${attribute})*$`);

const md5Key = z.string().regex(/^[0-9a-f]{32}$/);

/** Superusers and logins. Only digests are stored, but they are as sensitive as passwords. */
export const identityLimits = z.object({
  /** The superuser as `user:base64(sha1(user:password))` (`DigestAuthenticationProvider.superDigest`). */
  superDigest: z
    .string()
    .regex(/^[^:]+:[A-Za-z0-9+/]{27}=$/)
    .nullable(),
  /** The superuser's certificate subject (`X509AuthenticationProvider.superUser`). */
  superSubject: z.string().max(1_000).regex(subject).nullable(),
  /** Users of SASL DIGEST-MD5, each with the hexadecimal MD5 of `name:zk-sasl-md5:password`. */
  saslUsers: z
    .array(z.object({ name: z.string().min(1).max(255), key: md5Key, latin1Key: md5Key.optional() }))
    .max(1_000),
  /** SASL users with superuser rights (`zookeeper.superUser`). */
  saslSuperUsers: z.array(z.string().min(1).max(255)).max(100),
});
export type IdentitySettings = z.infer<typeof identityLimits>;

export const identityDefaults: IdentitySettings = {
  superDigest: null,
  superSubject: null,
  saslUsers: [],
  saslSuperUsers: [],
};

/**
 * What clients may do, and who they may be: every limit that a client can meet, with its unit, its
 * default and its bounds. ZooKeeper's name stands beside each.
 */
import { z } from 'zod';
import { clientFrameBytesLimit, clientFrameBytesMax } from '../base/limits.ts';

const dayMs = 24 * 60 * 60 * 1_000;

const onOff = z.enum(['on', 'off']);
const count = (bounds: { readonly min: number; readonly max: number }) =>
  z.number().int().min(bounds.min).max(bounds.max);

export const clientLimits = z.object({
  /** Largest packet a client may send, in bytes (`jute.maxbuffer`). */
  packetBytesMax: count({ min: 1024, max: clientFrameBytesLimit }),
  /** What a client asks for is brought within these (`minSessionTimeout`, `maxSessionTimeout`). */
  sessionTimeoutMinMs: count({ min: 2_000, max: dayMs }),
  sessionTimeoutMaxMs: count({ min: 2_000, max: dayMs }),
  /** Connections to one member from one address; 0: no limit but the next (`maxClientCnxns`). */
  connectionsPerAddressMax: count({ min: 0, max: 100_000 }),
  /** Connections to one member (`maxCnxns`). */
  connectionsMax: count({ min: 1, max: 100_000 }),
  /** Unanswered requests of one session, after which its socket is not read until some are answered. */
  requestsPerSessionMax: count({ min: 1, max: 100_000 }),
  /** Unanswered requests at one member, after which only who has none is read (`globalOutstandingLimit`). */
  requestsMax: count({ min: 1, max: 1_000_000 }),
  /** Four-letter words that are answered; `*`: all (`4lw.commands.whitelist`). */
  fourLetterWords: z.array(z.string().regex(/^(\*|[a-z]{4})$/)).max(64),
  /** How often containers without children and znodes whose time is over go (`znode.container.checkIntervalMs`). */
  containerCheckMs: count({ min: 100, max: dayMs }),
  /** Whether a hard quota refuses the write that would exceed it (`enforceQuota`). */
  quotas: onOff,
  /** Whether a member without a quorum serves reads to clients that allow it (`readonlymode.enabled`). */
  readOnlyMode: onOff,
  /** TLS port of member 1, the others follow; 0: any free ones; null: none (`secureClientPort`). */
  tlsPortBase: count({ min: 0, max: 65_535 }).nullable(),
  /** Whether a client must show a certificate there, may, or is not asked for one (`ssl.clientAuth`). */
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

export const clientSettings = withDefaults(clientLimits, clientDefaults);

/** `CN=ann,O=home` as members read it from a certificate (RFC 2253): anything else would never be met. */
const attribute = String.raw`(?:[A-Z]+=(?![ #])(?:[^,+\\]|\\.)+|[0-9.]+=#[0-9a-f]+)`;
const subject = new RegExp(`^${attribute}(?:[,+]${attribute})*$`);

const md5Key = z.string().regex(/^[0-9a-f]{32}$/);

/** Who may be super user and who may log in. Only digests are kept, and they are as good as the passwords. */
export const identityLimits = z.object({
  /** `user:base64(sha1(user:password))` of who may do everything (`DigestAuthenticationProvider.superDigest`). */
  superDigest: z
    .string()
    .regex(/^[^:]+:[A-Za-z0-9+/]{27}=$/)
    .nullable(),
  /** The subject of who may do everything by a certificate (`X509AuthenticationProvider.superUser`). */
  superSubject: z.string().max(1_000).regex(subject).nullable(),
  /** Users of SASL DIGEST-MD5, each with the hexadecimal MD5 of `name:zk-sasl-md5:password`. */
  saslUsers: z
    .array(z.object({ name: z.string().min(1).max(255), key: md5Key, latin1Key: md5Key.optional() }))
    .max(1_000),
  /** Those of them who may do everything (`zookeeper.superUser`). */
  saslSuperUsers: z.array(z.string().min(1).max(255)).max(100),
});
export type IdentitySettings = z.infer<typeof identityLimits>;

export const identityDefaults: IdentitySettings = {
  superDigest: null,
  superSubject: null,
  saslUsers: [],
  saslSuperUsers: [],
};
export const identitySettings = withDefaults(identityLimits, identityDefaults);

/** What an older file lacks is the default. */
function withDefaults<Schema extends z.ZodType>(schema: Schema, defaults: z.infer<Schema>) {
  return z.preprocess((kept) => Object.assign({}, defaults, kept), schema);
}

/** The options of `up` for clients: their limits, and who they may be. */
import { type Command, InvalidArgumentError } from 'commander';
import type { z } from 'zod';
import {
  type ClientSettings,
  clientDefaults,
  clientLimits,
  type IdentitySettings,
  identityLimits,
} from '../api/client-settings.ts';
import { describeProblem } from '../api/problem.ts';
import { type OnOff, parseMilliseconds, parseOnOff, withoutUndefined } from './option-values.ts';
import { parseSaslUsers } from './sasl-users.ts';

/** As commander collects them. */
export interface ClientOptions {
  readonly maxPacket?: number;
  readonly minSessionTimeout?: number;
  readonly maxSessionTimeout?: number;
  readonly maxClientCnxns?: number;
  readonly maxCnxns?: number;
  readonly maxSessionRequests?: number;
  readonly maxRequests?: number;
  readonly fourLetterWords?: ClientSettings['fourLetterWords'];
  readonly containerCheck?: number;
  readonly quotas?: OnOff;
  readonly readOnlyMode?: OnOff;
  readonly tlsPort?: number | null;
  readonly tlsClientAuth?: ClientSettings['tlsClientAuth'];
  readonly superDigest?: string | null;
  readonly superSubject?: string | null;
  readonly saslUsers?: IdentitySettings['saslUsers'];
  readonly saslSuperUsers?: IdentitySettings['saslSuperUsers'];
}

const limits = [
  ['--max-packet <bytes>', 'packetBytesMax', 'largest packet of a client: jute.maxbuffer'],
  ['--min-session-timeout <ms>', 'sessionTimeoutMinMs', 'shorter wishes are raised to it'],
  ['--max-session-timeout <ms>', 'sessionTimeoutMaxMs', 'longer wishes are lowered to it'],
  [
    '--max-client-cnxns <count>',
    'connectionsPerAddressMax',
    'connections to a member from one address, 0: any',
  ],
  ['--max-cnxns <count>', 'connectionsMax', 'connections to a member in all'],
  ['--max-session-requests <count>', 'requestsPerSessionMax', 'unanswered requests of one session'],
  ['--max-requests <count>', 'requestsMax', 'unanswered requests of all: globalOutstandingLimit'],
  ['--container-check <ms>', 'containerCheckMs', 'how often empty containers and expired znodes go'],
] as const;

export function withClientOptions(command: Command): Command {
  command.optionsGroup('What clients may do (kept as well):');
  for (const [flags, name, help] of limits) {
    command.option(
      flags,
      `${help} (default: ${clientDefaults[name]})`,
      name.endsWith('Ms')
        ? (text) => parseWith(clientLimits.shape[name], parseMilliseconds(text))
        : parseNumber(clientLimits.shape[name]),
    );
  }
  return command
    .option('--four-letter-words <words>', 'those answered, such as ruok,srvr (default: *, all)', parseWords)
    .option('--quotas <on|off>', 'refuse what exceeds a hard quota (default: on)', parseOnOff)
    .option(
      '--read-only-mode <on|off>',
      'without a quorum, serve readers that allow it (default: on)',
      parseOnOff,
    )
    .option('--tls-port <port|off>', 'TLS port of member 1, 0: any (default: off)', parseTlsPort)
    .option(
      '--tls-client-auth <need|want|none>',
      'certificates of clients there: ssl.clientAuth (default: need)',
      parseClientAuth,
    )
    .optionsGroup('Who clients may be (passwords are kept as digests):')
    .option('--super-digest <digest|off>', 'may do all: user:base64(sha1(user:password))', parseSuperDigest)
    .option('--super-subject <name|off>', 'may do all: subject of a certificate, CN=ann', parseSuperSubject)
    .option('--sasl-users <file|off>', 'for DIGEST-MD5: name:password lines, # for comments', parseSaslUsers)
    .option('--sasl-super-users <names|off>', 'may do all: those of them, such as ann,bob', parseNames);
}

export function clientSettingsUpdate(options: ClientOptions): Partial<ClientSettings> {
  return withoutUndefined({
    packetBytesMax: options.maxPacket,
    sessionTimeoutMinMs: options.minSessionTimeout,
    sessionTimeoutMaxMs: options.maxSessionTimeout,
    connectionsPerAddressMax: options.maxClientCnxns,
    connectionsMax: options.maxCnxns,
    requestsPerSessionMax: options.maxSessionRequests,
    requestsMax: options.maxRequests,
    fourLetterWords: options.fourLetterWords,
    containerCheckMs: options.containerCheck,
    quotas: options.quotas,
    readOnlyMode: options.readOnlyMode,
    tlsPortBase: options.tlsPort,
    tlsClientAuth: options.tlsClientAuth,
  });
}

export function identitySettingsUpdate({
  superDigest,
  superSubject,
  saslUsers,
  saslSuperUsers,
}: ClientOptions): Partial<IdentitySettings> {
  return withoutUndefined({ superDigest, superSubject, saslUsers, saslSuperUsers });
}

/** Bounds are the settings' own. */
function parseWith<T>(schema: z.ZodType<T>, value: unknown): T {
  const parsed = schema.safeParse(value);
  if (parsed.success) return parsed.data;
  throw new InvalidArgumentError(`${describeProblem(parsed.error)}.`);
}

function parseNumber<T>(schema: z.ZodType<T>): (text: string) => T {
  return (text) => {
    if (/^[0-9]+$/.test(text)) return parseWith(schema, Number(text));
    throw new InvalidArgumentError('It is a whole number, in digits.');
  };
}

function parseWords(text: string): ClientSettings['fourLetterWords'] {
  const words = text.split(',').map((word) => word.trim());
  const parsed = clientLimits.shape.fourLetterWords.safeParse(words);
  if (parsed.success) return parsed.data;
  throw new InvalidArgumentError('They are words of four small letters with commas between, or * for all.');
}

function parseTlsPort(text: string): number | null {
  return text === 'off' ? null : parseNumber(clientLimits.shape.tlsPortBase)(text);
}

function parseClientAuth(text: string): ClientSettings['tlsClientAuth'] {
  const parsed = clientLimits.shape.tlsClientAuth.safeParse(text);
  if (parsed.success) return parsed.data;
  throw new InvalidArgumentError(
    'It is "need" (a client shows a certificate or is not let in), "want" (it may) or "none" (it is not asked).',
  );
}

function parseSuperDigest(text: string): string | null {
  if (text === 'off') return null;
  const parsed = identityLimits.shape.superDigest.safeParse(text);
  if (parsed.success) return parsed.data;
  throw new InvalidArgumentError(
    'It is user:base64(sha1(user:password)); the part after the first colon comes from: printf super:secret | openssl sha1 -binary | base64.',
  );
}

function parseSuperSubject(text: string): string | null {
  if (text === 'off') return null;
  const parsed = identityLimits.shape.superSubject.safeParse(text);
  if (parsed.success) return parsed.data;
  throw new InvalidArgumentError(
    'It is a subject without spaces around its commas, such as CN=ann,O=home; a certificate’s own comes from: openssl x509 -noout -subject -nameopt RFC2253 -in FILE.',
  );
}

function parseNames(text: string): IdentitySettings['saslSuperUsers'] {
  if (text === 'off') return [];
  const names = text.split(',').map((name) => name.trim());
  return parseWith(identityLimits.shape.saslSuperUsers, names);
}

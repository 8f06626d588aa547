/** Builds the signatures of the rules. */

import type { Fix } from '#api/outage/outage-fixes.ts';
import { escapePattern } from '#base/escape-pattern.ts';
import type { Observation } from '../input/evidence.ts';
import { serverCode } from '../input/writers.ts';
import { cached } from '../servers/cached.ts';
import type { Participant } from '../servers/ensemble.ts';
import { type Sign, signOf } from '../servers/signs.ts';
import type { ErrorSignature } from './cause-rule.ts';

export type Details = Omit<ErrorSignature, 'keyword' | 'scope'>;

/** Creates one signature for each keyword. */
export const inScope =
  (scope: ErrorSignature['scope']) =>
  (keywords: string | readonly string[], details: Details = {}): readonly ErrorSignature[] =>
    [keywords].flat().map((keyword) => ({ ...details, scope, keyword }));
export const atStartup = inScope('startup');
export const inProcess = inScope('process');
export const withPeer = inScope('peer');
export const inRequest = inScope('request');
export const inClient = (keywords: string | readonly string[], details: Details = {}) =>
  inScope('client')(keywords, { ...details, isFromClient: true });

/** Matches an entry that has all the given parts, in any order. */
export const allOf = (...parts: readonly (RegExp | string)[]) =>
  new RegExp(
    `^${parts.map((part) => String.raw`(?=[\s\S]*?(?:${typeof part === 'string' ? part : part.source}))`).join('')}`,
  );
export const anyOf = (...parts: readonly RegExp[]) => new RegExp(parts.map(({ source }) => source).join('|'));
/** Captures the groups of `part` if the entry has it. */
export const optional = (part: RegExp) => `(?:${part.source})|$`;

export const inClientCode =
  /ClientCnxn|-SendThread|StaticHostProvider|ZooKeeperSaslClient|ConnectStringParser/;

/** A server also parses server lines for `reconfig`, and wraps errors that have a cause of their own. */
const noRefusal = /PrepRequestProcessor|BadArguments|Address already in use|\bDEBUG\b/;

/** Compiles an item of `Fix.on`. With `…`, the parts match in any order and the index of the match is always 0. */
export function patternOfMessage(message: string): RegExp {
  const parts = message.split('…').map(escapePattern);
  return parts.length > 1 ? allOf(...parts) : new RegExp(parts.join(''));
}

/** The signatures of a fix whose messages also show its cause. */
export const signaturesOfFix = ({ on = [], detects }: Fix): readonly ErrorSignature[] =>
  (detects === undefined ? [] : on).flatMap((message) => {
    const parts = message.split('…');
    return atStartup(
      parts.reduce((a, b) => (b.length > a.length ? b : a)),
      {
        pattern: patternOfMessage(message),
        unless: noRefusal,
        ...(detects === 'inServer' ? { isGeneric: true } : {}),
      },
    );
  });

export const hasSign = (kind: Sign['sign']) => (later: Observation) => signOf(later)?.sign === kind;

/** The last line of each file on which the server has logged something other than an error. */
const lastServerLines = cached(
  ({ streams }: Participant) =>
    new Map(
      streams.map(({ file, entries }) => [
        file,
        entries.findLast(
          ({ text, level, at, isLogged }) =>
            isLogged && at !== null && level !== 'error' && serverCode.test(text),
        )?.numbers[0],
      ]),
    ),
);

/** A script can continue after an error, so the error counts only if ZooKeeper does not start afterwards. */
export const inScript = (keywords: string | readonly string[], details: Details = {}) =>
  atStartup(keywords, {
    isGeneric: true,
    isTolerated: true,
    holds: (server, { entry }) => (entry.numbers[0] ?? 0) >= (lastServerLines(server).get(entry.file) ?? 0),
    isClearedBy: (later) =>
      !['exit', 'connected', undefined].includes(signOf(later)?.sign) &&
      (later.values['clientVersion'] ?? later.values['serverHost']) === undefined,
    ...details,
  });

const ownFile = /java|[Zz]oo|myid|\.out\b|\/(?:data|conf|logs|bitnami)/;

/** The error of a shell command is most likely incidental if it names neither Java nor a file of ZooKeeper. */
export const inShell = (
  keywords: readonly string[],
  { pattern, unless }: { readonly pattern: RegExp; readonly unless: RegExp },
) => [
  ...inScript(keywords, { pattern: allOf(pattern, ownFile), unless, yieldsTo: 'sameServer' }),
  ...inScript(keywords, { pattern, unless: anyOf(unless, ownFile), yieldsTo: 'anyServer' }),
];

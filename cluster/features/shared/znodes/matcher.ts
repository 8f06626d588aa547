/** Matches a search query against a znode's path and value. */

import { isUtf8 } from 'node:buffer';
import { type Context, createContext, Script } from 'node:vm';
import { unzipSync } from 'node:zlib';
import type { ApiError } from '#api/errors.ts';
import type { SearchHit, SearchRequest } from '#api/tree/tree-operations.ts';
import { escapePattern } from '#base/escape-pattern.ts';
import { detectCompression, hasOtherCompression } from '#base/magic-bytes.ts';
import { decodePercent, storedOffset } from '#base/percent-encoding.ts';
import { decodeLeniently, type TextEncoding } from '#base/text-encodings.ts';
import { errorText } from '#i18n/error.ts';
import type { DisplayText } from '#i18n/message.ts';
import { znodesErrors } from '#i18n/messages/znodes.en.ts';

/** Excerpt lengths, in characters. */
const beforeMax = 40;
const matchMax = 160;
const afterMax = 120;
const decompressedBytesMax = 32 * 1024 * 1024;

export type Query = Omit<SearchRequest, 'from' | 'path'>;
export interface SearchCandidate
  extends Pick<SearchHit, 'path' | 'kind' | 'owner' | 'dataLength' | 'mtimeMs'> {
  readonly data: Uint8Array | null;
}
export type Match = (znode: SearchCandidate) => SearchHit | null;

/** Throws `SyntaxError` for an invalid regular expression. `onCompressed` gets each value that could not be searched. */
export function createMatcher(query: Query, onCompressed?: (path: string) => void): Match {
  const { where, text, kinds, owner, sinceMs, olderThanMs, encoding = 'utf-8' } = query;
  const pattern = text === '' ? null : patternOf(query);
  return ({ path, kind, owner: session, data, dataLength, mtimeMs }) => {
    if (kinds.length > 0 && !kinds.includes(kind)) return null;
    if (owner !== null && session !== owner) return null;
    if (sinceMs !== undefined && mtimeMs < sinceMs) return null;
    // The built-in znodes, and those of an export, have no time.
    if (olderThanMs !== undefined && (mtimeMs >= olderThanMs || mtimeMs === 0)) return null;
    const inPath = pattern === null || where === 'value' ? null : findInPath(path, pattern);
    const readsValue =
      pattern !== null && where !== 'path' && inPath === null && data !== null && data.length > 0;
    const inValue = readsValue
      ? findInValue(
          decompressed(data, () => onCompressed?.(path)),
          pattern,
          encoding,
        )
      : null;
    if (pattern !== null && inPath === null && inValue === null) return null;
    return { path, kind, owner: session, dataLength, mtimeMs, inPath, inValue };
  };
}

function patternOf({ text, syntax, matchCase }: Query): RegExp {
  const source = syntax === 'pattern' ? text : escapePattern(text);
  return new RegExp(source, matchCase ? 'm' : 'im');
}

/** A percent-encoded path matches in both forms. The offsets are those of the stored one. */
function findInPath(path: string, pattern: RegExp): SearchHit['inPath'] {
  const match = pattern.exec(path);
  if (match !== null) return { from: match.index, to: match.index + match[0].length };
  const decoded = path.includes('%') ? pattern.exec(decodePercent(path)) : null;
  if (decoded === null) return null;
  return {
    from: storedOffset(path, decoded.index),
    to: storedOffset(path, decoded.index + decoded[0].length),
  };
}

function findInValue(bytes: Buffer, pattern: RegExp, encoding: TextEncoding): SearchHit['inValue'] {
  const inUtf8 = () => excerptOf(bytes.toString('utf8'), pattern);
  if (encoding === 'utf-8') return inUtf8();
  const inEncoding = () => excerptOf(decodeLeniently(bytes, encoding), pattern);
  // ASCII text matches in both, and the excerpt should show the right one.
  return isUtf8(bytes) ? (inUtf8() ?? inEncoding()) : (inEncoding() ?? inUtf8());
}

function excerptOf(text: string, pattern: RegExp): SearchHit['inValue'] {
  const match = pattern.exec(text);
  if (match === null) return null;
  const end = match.index + match[0].length;
  return {
    before: trimSplitSurrogates(text.slice(Math.max(0, match.index - beforeMax), match.index)),
    found: trimSplitSurrogates(match[0].slice(0, matchMax)),
    after: trimSplitSurrogates(text.slice(end, end + afterMax)),
  };
}

/** Slicing can split a surrogate pair, leaving a half that cannot be displayed. */
function trimSplitSurrogates(text: string): string {
  return text.replace(/^[\udc00-\udfff]|[\ud800-\udbff]$/g, '');
}

/** If a compressed value cannot be decompressed, its raw bytes are searched. */
function decompressed(data: Uint8Array, onCompressed: () => void): Buffer {
  const bytes = Buffer.from(data.buffer, data.byteOffset, data.byteLength);
  if (detectCompression(bytes) !== null) {
    try {
      return unzipSync(bytes, { maxOutputLength: decompressedBytesMax });
    } catch {
      onCompressed();
    }
  } else if (hasOtherCompression(bytes)) onCompressed();
  return bytes;
}

export function invalidPattern(pattern: string, problem: DisplayText): ApiError {
  return znodesErrors.invalidPattern({ pattern, problem }, { pattern });
}

/** Null if `createMatcher` accepts the query. */
export function patternError(query: Query): ApiError | null {
  try {
    patternOf(query);
    return null;
  } catch (failure) {
    return invalidPattern(query.text, errorText(failure));
  }
}

/** A regular expression that backtracks could otherwise block the process for hours. */
const matchTimeoutMs = 500;
let sandbox: { readonly script: Script; readonly context: Context } | undefined;

/** Returns null if a regular expression exceeds the time limit on one znode. */
export function matchAll(
  match: Match,
  znodes: readonly SearchCandidate[],
  syntax: Query['syntax'],
): SearchHit[] | null {
  const run = () => znodes.flatMap((znode) => match(znode) ?? []);
  if (syntax === 'text') return run();
  sandbox ??= { script: new Script('run()'), context: createContext() };
  try {
    return sandbox.script.runInContext(Object.assign(sandbox.context, { run }), { timeout: matchTimeoutMs });
  } catch (failure) {
    if ((failure as NodeJS.ErrnoException | null)?.code !== 'ERR_SCRIPT_EXECUTION_TIMEOUT') throw failure;
  }
  if (znodes.length <= 1) return null;
  const hits: SearchHit[] = [];
  for (const znode of znodes) {
    const hit = matchAll(match, [znode], syntax);
    if (hit === null) return null;
    hits.push(...hit);
  }
  return hits;
}

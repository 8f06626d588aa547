/**
 * Resolves `$name` in a drill: a member of the cast, or a result saved by an earlier step (`as: plan`, then
 * `$plan.id`). Built in are `$leaderNow`, the current leader, and `$zxidBefore`, the last zxid before the
 * injection.
 */
import type { LocalText } from '../api/drills.ts';
import { base64 } from '../base/base64.ts';
import { LocalizedMessage } from '../base/i18n/message.ts';
import { encodeUtf8 } from '../base/utf8.ts';
import type { Observation } from './observation.ts';

export type Names = ReadonlyMap<string, unknown>;

export type Now = Pick<Observation, 'ensemble' | 'before'>;

const liveNames = new Map<string, (now: Now) => unknown>([
  ['leaderNow', ({ ensemble }) => ensemble.leader],
  ['zxidBefore', ({ before }) => lastZxid(before)],
]);
export const liveNameList: readonly string[] = [...liveNames.keys()];

const reference = /\$([a-z][A-Za-z0-9]*)((?:\.[A-Za-z0-9]+)*)/g;

/**
 * Substitutes variables recursively. A string that is exactly one variable becomes its value (null if
 * undefined), so numbers stay numbers. `{utf8: TEXT}` becomes the encoded bytes that commands expect.
 */
export function resolve(value: unknown, names: Names, now: Now): unknown {
  if (typeof value === 'string') {
    const [whole] = value.matchAll(reference);
    return whole !== undefined && whole[0] === value
      ? (meaningOf(whole, names, now) ?? null)
      : resolveText(value, names, now);
  }
  if (Array.isArray(value)) return value.map((item) => resolve(item, names, now));
  if (typeof value !== 'object' || value === null) return value;
  const fields = Object.entries(value).map(([key, item]) => [key, resolve(item, names, now)] as const);
  const [only] = fields;
  if (fields.length === 1 && only?.[0] === 'utf8' && typeof only[1] === 'string') return encoded(only[1]);
  return Object.fromEntries(fields);
}

/** Undefined variables are left unchanged. */
export function resolveText(text: string, names: Names, now: Now | null): string {
  return text.replace(reference, (written, name: string, path: string) => {
    const meaning = meaningOf([written, name, path], names, now);
    return meaning === null || meaning === undefined ? written : String(meaning);
  });
}

export function resolveLocal(text: LocalText, names: Names, now: Now | null): LocalText {
  if (typeof text === 'string') return resolveText(text, names, now);
  return { en: resolveText(text.en, names, now), zh: resolveText(text.zh, names, now) };
}

/** The variable names in a text, without their `.field` suffixes. */
export function namesIn(text: string): readonly string[] {
  return [...text.matchAll(reference)].map(([, name = '']) => name);
}

function meaningOf([, name = '', path = '']: readonly string[], names: Names, now: Now | null): unknown {
  const live = liveNames.get(name);
  if (live !== undefined) return now === null ? undefined : live(now);
  let meaning = names.get(name);
  for (const field of path.split('.').slice(1)) {
    if (typeof meaning !== 'object' || meaning === null || !Object.hasOwn(meaning, field)) return undefined;
    meaning = (meaning as Readonly<Record<string, unknown>>)[field];
  }
  // Commands and tolerances expect the string that an API client would receive.
  return meaning instanceof LocalizedMessage ? meaning.english : meaning;
}

function lastZxid(ensemble: Now['before']): string | null {
  const zxids = (ensemble?.members ?? []).flatMap(({ report }) =>
    report === null ? [] : [BigInt(report.zxid)],
  );
  if (zxids.length === 0) return null;
  return String(zxids.reduce((newest, zxid) => (zxid > newest ? zxid : newest)));
}

function encoded(text: string): { readonly base64: string; readonly length: number } {
  const bytes = encodeUtf8(text);
  return { base64: base64(bytes), length: bytes.length };
}

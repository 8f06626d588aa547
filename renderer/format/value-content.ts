/**
 * The editable form of a znode value: text if it is valid UTF-8, otherwise bytes. Line endings, a BOM and
 * control characters survive the round trip.
 */

import { sameBytes } from '../../cluster/base/bytes.ts';
import { strictUtf8, utf8Bytes } from './bytes.ts';

export type LineEnd = 'lf' | 'crlf';

export interface TextContent {
  readonly kind: 'text';
  /** Normalized to LF if every line ended in CRLF; otherwise unchanged. */
  readonly text: string;
  readonly lineEnd: LineEnd;
}

export interface BytesContent {
  readonly kind: 'bytes';
  readonly bytes: Uint8Array<ArrayBuffer>;
}

export type Content = TextContent | BytesContent;

/** Returns null for invalid UTF-8. */
export function textContent(bytes: Uint8Array): TextContent | null {
  const text = strictUtf8(bytes);
  if (text === null) return null;
  if (!text.includes('\r\n')) return { kind: 'text', text, lineEnd: 'lf' };
  const normalized = text.replaceAll('\r\n', '\n');
  const isRestorable = normalized.replaceAll('\n', '\r\n') === text;
  return isRestorable
    ? { kind: 'text', text: normalized, lineEnd: 'crlf' }
    : { kind: 'text', text, lineEnd: 'lf' };
}

// biome-ignore lint/suspicious/noControlCharactersInRegex: matches control characters on purpose.
const controlCharacters = /[\u0000-\u0008\u000e-\u001a\u001c-\u001f]/;

/** Valid UTF-8 that contains unusual control characters is treated as binary. */
export function detectContent(bytes: Uint8Array<ArrayBuffer>): Content {
  const text = textContent(bytes);
  return text === null || controlCharacters.test(text.text) ? { kind: 'bytes', bytes } : text;
}

export function contentBytes(content: Content): Uint8Array<ArrayBuffer> {
  if (content.kind === 'bytes') return content.bytes;
  return utf8Bytes(content.lineEnd === 'crlf' ? content.text.replaceAll('\n', '\r\n') : content.text);
}

/** Compares the encoded bytes. */
export function isSameContent(a: Content, b: Content): boolean {
  if (a.kind === 'text' && b.kind === 'text' && a.lineEnd === b.lineEnd) return a.text === b.text;
  return sameBytes(contentBytes(a), contentBytes(b));
}

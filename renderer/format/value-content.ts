/**
 * The editable form of a znode value: text if it is valid in its encoding, otherwise bytes. Line endings, a BOM and
 * control characters survive the round trip.
 */

import { sameBytes } from '#base/bytes.ts';
import { encodeText, findUnencodable } from '#base/text-encoders.ts';
import { decodeText, type TextEncoding } from '#base/text-encodings.ts';

export type LineEnd = 'lf' | 'crlf';

export interface TextContent {
  readonly kind: 'text';
  /** Normalized to LF if every line ended in CRLF; otherwise unchanged. */
  readonly text: string;
  readonly lineEnd: LineEnd;
  /** Absent for UTF-8. */
  readonly encoding?: TextEncoding | undefined;
}

export interface BytesContent {
  readonly kind: 'bytes';
  readonly bytes: Uint8Array<ArrayBuffer>;
}

export type Content = TextContent | BytesContent;

/** Returns null if the bytes are not valid in the encoding. */
export function textContent(bytes: Uint8Array, encoding: TextEncoding = 'utf-8'): TextContent | null {
  const text = decodeText(bytes, encoding);
  if (text === null) return null;
  return encoding === 'utf-8' ? withLineEnd(text) : { ...withLineEnd(text), encoding };
}

/** Also null if writing the text would change the bytes: some encodings have two sequences for one character. */
export function editableText(bytes: Uint8Array, encoding?: TextEncoding): TextContent | null {
  const text = textContent(bytes, encoding);
  return text?.encoding === undefined || sameBytes(contentBytes(text), bytes) ? text : null;
}

function withLineEnd(text: string): TextContent {
  if (!text.includes('\r\n')) return { kind: 'text', text, lineEnd: 'lf' };
  const normalized = text.replaceAll('\r\n', '\n');
  const isRestorable = normalized.replaceAll('\n', '\r\n') === text;
  return isRestorable
    ? { kind: 'text', text: normalized, lineEnd: 'crlf' }
    : { kind: 'text', text, lineEnd: 'lf' };
}

// biome-ignore lint/suspicious/noControlCharactersInRegex: matches control characters on purpose.
const controlCharacters = /[\u0000-\u0008\u000e-\u001a\u001c-\u001f]/;

/** Text that contains unusual control characters is treated as binary. */
export function detectContent(bytes: Uint8Array<ArrayBuffer>, encoding?: TextEncoding): Content {
  const text = editableText(bytes, encoding);
  return text === null || controlCharacters.test(text.text) ? { kind: 'bytes', bytes } : text;
}

export function contentBytes(content: Content): Uint8Array<ArrayBuffer> {
  if (content.kind === 'bytes') return content.bytes;
  const { text, lineEnd, encoding = 'utf-8' } = content;
  return encodeText(lineEnd === 'crlf' ? text.replaceAll('\n', '\r\n') : text, encoding);
}

/** The first character that the content's encoding cannot store, or null. */
export function unencodableIn(content: Content): string | null {
  return content.kind === 'text' ? findUnencodable(content.text, content.encoding ?? 'utf-8') : null;
}

/** Keeps the line endings and the encoding. */
export function withText(content: Content, text: string): TextContent {
  return content.kind === 'text' ? { ...content, text } : { kind: 'text', text, lineEnd: 'lf' };
}

/** Compares the encoded bytes. */
export function isSameContent(a: Content, b: Content): boolean {
  if (a.kind === 'text' && b.kind === 'text' && a.lineEnd === b.lineEnd && a.encoding === b.encoding)
    return a.text === b.text;
  return sameBytes(contentBytes(a), contentBytes(b));
}

/**
 * The encodings in which a znode's value can be read as text. `TextDecoder` implements them all, but `TextEncoder` only
 * UTF-8, so the table for writing a legacy encoding is derived from its decoder.
 */

// Available on every supported runtime; pure folders compile without their types.
declare class TextDecoder {
  constructor(encoding: string, options?: { readonly fatal?: boolean; readonly ignoreBOM: boolean });
  readonly encoding: string;
  decode(bytes: Uint8Array): string;
}
declare class TextEncoder {
  encode(text: string): Uint8Array<ArrayBuffer>;
}

export const encodingNames = {
  'utf-8': 'UTF-8',
  gbk: 'GBK',
  gb18030: 'GB18030',
  big5: 'Big5',
  shift_jis: 'Shift_JIS',
  'euc-jp': 'EUC-JP',
  'euc-kr': 'EUC-KR',
  'windows-1252': 'Windows-1252 (Latin-1)',
  'windows-1250': 'Windows-1250',
  'windows-1251': 'Windows-1251',
  'koi8-r': 'KOI8-R',
  'utf-16le': 'UTF-16LE',
  'utf-16be': 'UTF-16BE',
} as const;
export type TextEncoding = keyof typeof encodingNames;
export const textEncodings = Object.keys(encodingNames) as TextEncoding[];

/** Also accepts other labels, such as `gb2312` and `latin1`. Returns undefined for an unsupported one. */
export function encodingByLabel(label: string): TextEncoding | undefined {
  try {
    const { encoding } = new TextDecoder(label);
    return textEncodings.find((known) => known === encoding);
  } catch {
    return undefined;
  }
}

/** Preserves a byte order mark. Returns null if the bytes are not valid in the encoding. */
export function decodeText(bytes: Uint8Array, encoding: TextEncoding): string | null {
  try {
    return new TextDecoder(encoding, { fatal: true, ignoreBOM: true }).decode(bytes);
  } catch {
    return null;
  }
}

/** Replaces invalid bytes, as a search can. */
export function decodeLeniently(bytes: Uint8Array, encoding: TextEncoding): string {
  return new TextDecoder(encoding).decode(bytes);
}

/** The first character that the encoding lacks, or null. */
export function findUnencodable(text: string, encoding: TextEncoding): string | null {
  if (encoding.startsWith('utf')) return null;
  for (const character of text) if (legacyBytes(character, encoding) === undefined) return character;
  return null;
}

/** A character that the encoding lacks becomes a question mark, so check `findUnencodable` before a write. */
export function encodeText(text: string, encoding: TextEncoding): Uint8Array<ArrayBuffer> {
  if (encoding === 'utf-8') return new TextEncoder().encode(text);
  if (encoding === 'utf-16le' || encoding === 'utf-16be') {
    const units = new DataView(new ArrayBuffer(2 * text.length));
    for (let i = 0; i < text.length; i += 1)
      units.setUint16(2 * i, text.charCodeAt(i), encoding === 'utf-16le');
    return new Uint8Array(units.buffer);
  }
  const bytes: number[] = [];
  for (const character of text) bytes.push(...(legacyBytes(character, encoding) ?? [0x3f]));
  return Uint8Array.from(bytes);
}

/** GB18030 numbers its four-byte sequences: first the rest of the Basic Multilingual Plane, and later the other planes. */
const gb18030 = { basicCount: 39_420, firstSupplementary: 189_000 };

function fourByteSequence(number: number): number[] {
  const digit = (unit: number, base: number) => Math.floor(number / unit) % base;
  return [0x81 + digit(12_600, 126), 0x30 + digit(1_260, 10), 0x81 + digit(10, 126), 0x30 + digit(1, 10)];
}

const tables = new Map<TextEncoding, ReadonlyMap<string, readonly number[]>>();

function legacyBytes(character: string, encoding: TextEncoding): readonly number[] | undefined {
  const supplementary = (character.codePointAt(0) ?? 0) - 0x10000;
  if (encoding === 'gb18030' && supplementary >= 0)
    return fourByteSequence(gb18030.firstSupplementary + supplementary);
  const table = tables.get(encoding) ?? invertDecoder(encoding);
  tables.set(encoding, table);
  return table.get(character);
}

function invertDecoder(encoding: TextEncoding): ReadonlyMap<string, readonly number[]> {
  const decoder = new TextDecoder(encoding, { ignoreBOM: true });
  const table = new Map<string, readonly number[]>();
  const add = (sequence: readonly number[]): boolean => {
    const text = decoder.decode(Uint8Array.from(sequence));
    const isCharacter = [...text].length === 1 && text !== '\ufffd';
    if (isCharacter && !table.has(text)) table.set(text, sequence);
    return isCharacter;
  };
  const leadBytes = Array.from({ length: 256 }, (_, byte) => byte).filter((byte) => !add([byte]));
  for (const lead of leadBytes) for (let trail = 0x40; trail <= 0xfe; trail += 1) add([lead, trail]);
  if (encoding === 'gb18030')
    for (let number = 0; number < gb18030.basicCount; number += 1) add(fourByteSequence(number));
  return table;
}

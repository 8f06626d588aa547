/** The encodings in which a znode's value can be read as text. `text-encoders.ts` writes them. */

// Available on every supported runtime; pure folders compile without their types.
declare class TextDecoder {
  constructor(encoding: string, options?: { readonly fatal?: boolean; readonly ignoreBOM: boolean });
  readonly encoding: string;
  decode(bytes?: Uint8Array, options?: { readonly stream: boolean }): string;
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
    return decodeAll(new TextDecoder(encoding, { fatal: true, ignoreBOM: true }), bytes);
  } catch {
    return null;
  }
}

/** Replaces invalid bytes, as a search can. */
export function decodeLeniently(bytes: Uint8Array, encoding: TextEncoding): string {
  return decodeAll(new TextDecoder(encoding), bytes);
}

/** Unless it decodes a stream, Node 20 reads Windows-1252 as ISO 8859-1, which lacks the euro sign. */
const decodeAll = (decoder: TextDecoder, bytes: Uint8Array): string =>
  decoder.decode(bytes, { stream: true }) + decoder.decode();

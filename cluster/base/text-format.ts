/** Decodes users' text files, for the server, the CLI and the console. */

import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js';
import { baseMessages } from '#i18n/messages/base.en.ts';
import { MalformedInput } from './bytes.ts';

interface Decoder {
  readonly encoding: string;
  decode(bytes: Uint8Array, options?: { readonly stream: boolean }): string;
}

// Available on every supported runtime; pure folders compile without its types.
declare const TextDecoder: new (encoding: string, options?: { readonly fatal: boolean }) => Decoder;

export class InputTooLarge extends MalformedInput {
  constructor(bytesMax: number) {
    super(baseMessages.inputTooLarge({ size: Math.floor(bytesMax / 2 ** 20) }));
  }
}

/** UTF-8, unless the file starts with the byte order mark of UTF-16. The decoder drops the mark. */
export function textDecoderFor(start: Uint8Array, options = { fatal: false }): Decoder {
  return new TextDecoder(getBOMEncoding(start) ?? 'utf-8', options);
}

/** Replaces invalid bytes, so the result must not be stored. */
export const previewText = (bytes: Uint8Array): string => textDecoderFor(bytes).decode(bytes);

/** Decodes a file chunk by chunk. The first chunk must include the first two bytes. */
export class TextFileDecoder {
  #decoder: Decoder | null = null;
  #line = 1;
  #isAfterCarriageReturn = false;

  /** Returns text with LF line ends. Throws `MalformedInput` that names the line. */
  decode(bytes: Uint8Array, isLast: boolean): string {
    const isFirst = this.#decoder === null;
    this.#decoder ??= textDecoderFor(bytes, { fatal: true });
    let text: string;
    try {
      text = this.#decoder.decode(bytes, { stream: !isLast });
    } catch {
      // A chunk may begin inside a character of the previous one.
      const lenient = new TextDecoder(this.#decoder.encoding).decode(bytes);
      throw this.#invalid(isFirst ? lenient : lenient.replace(/^\ufffd{1,3}/, ''), /[\0\ufffd]/);
    }
    if (text.includes('\0')) throw this.#invalid(text, /\0/);
    return this.#normalize(text);
  }

  #normalize(text: string): string {
    const rest = this.#isAfterCarriageReturn && text.startsWith('\n') ? text.slice(1) : text;
    if (text !== '') this.#isAfterCarriageReturn = text.endsWith('\r');
    const normalized = rest.replace(/\r\n?/g, '\n');
    for (let i = normalized.indexOf('\n'); i >= 0; i = normalized.indexOf('\n', i + 1)) this.#line += 1;
    return normalized;
  }

  #invalid(text: string, character: RegExp): MalformedInput {
    const at = Math.max(0, text.search(character));
    this.#normalize(text.slice(0, at));
    const describe = text[at] === '\0' ? baseMessages.nulInText : baseMessages.invalidEncoding;
    return new MalformedInput(describe({ line: this.#line }));
  }
}

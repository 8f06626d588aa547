/** Replaces the special spaces that a web page or a mail program puts into a pasted text. */

const specialSpace = /[\u00a0\u2000-\u200a\u202f\u205f]/g;
/** The soft hyphen, the zero-width space and the word joiner. */
const invisible = /[\u00ad\u200b\u2060]/g;
/** Java does not trim these characters, so in `clientPort=2181` one of them is a fault that has to be reported. */
const singleSetting = /^[a-z\d][\w.]*=\s*\S*\s*$/;
/** The first bytes of those characters in UTF-8. */
const leadingBytes = [0xc2, 0xe2];

/** `lines` must not begin or end within a character. */
export function withPlainSpaces(lines: Buffer): Buffer {
  if (!leadingBytes.some((byte) => lines.includes(byte))) return lines;
  const plain = (line: string) =>
    singleSetting.test(line) ? line : line.replace(specialSpace, ' ').replace(invisible, '');
  return Buffer.from(lines.toString().replace(/.+/g, plain));
}

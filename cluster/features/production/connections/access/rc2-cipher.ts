/**
 * RC2 decryption in CBC mode (RFC 2268). Java 8 and OpenSSL 1 encrypt the certificates in a PKCS12 file with
 * it, but Node.js no longer provides it.
 */

/** `PITABLE`, section 2. */
const piTable = Buffer.from(
  'd978f9c419ddb5ed28e9fd794aa0d89dc67e37832b76538e624c6488448bfba2' +
    '179a59f587b34f1361456d8d09817d32bd8f40eb86b77b0bf09521225c6b4e82' +
    '54d66593ce60b21c7356c014a78cf1dc1275ca1f3bbee4d1423dd430a33cb626' +
    '6fbf0eda4669075727f21d9bbc944303f811c7f690ef3ee706c3d52fc8661ed7' +
    '08e8eade8052eef784aa72ac354d6a2a961ad2715a1549744b9fd05e0418a4ec' +
    'c2e0416e0f51cbcc2491af50a1f47039997c3a8523b8b47afc02365b25559731' +
    '2d5dfa98e38a92ae05df2910676cbac9d300e6cfe19ea82c6316013f58e289a9' +
    '0d38341bab33ffb0bb480c5fb9b1cd2ec5f3db47e5a59c770aa62068fe7fc1ad',
  'hex',
);
const blockBytes = 8;
const rotations = [1, 2, 3, 5];

/** The effective key length is that of `key`. Throws if the length or the padding is invalid. */
export function decryptRc2(data: Buffer, { key, iv }: { readonly key: Buffer; readonly iv: Buffer }): Buffer {
  const expanded = expandKey(key);
  const previous = Buffer.concat([iv, data]);
  const plain = Buffer.from(data);
  for (let start = 0; start < plain.length; start += blockBytes)
    decryptBlock(plain.subarray(start, start + blockBytes), expanded);
  for (const [index, byte] of plain.entries()) plain[index] = byte ^ previous.readUInt8(index);
  const padding = plain.readUInt8(plain.length - 1);
  if (padding < 1 || padding > blockBytes) throw new RangeError('invalid padding');
  return plain.subarray(0, -padding);
}

/** Section 2. */
function expandKey(key: Buffer): Buffer {
  const bytes = Buffer.concat([key], 128);
  const at = (index: number): number => bytes.readUInt8(index);
  const substitute = (value: number): number => piTable.readUInt8(value & 0xff);
  for (let index = key.length; index < 128; index += 1)
    bytes[index] = substitute(at(index - 1) + at(index - key.length));
  bytes[128 - key.length] = substitute(at(128 - key.length));
  for (let index = 127 - key.length; index >= 0; index -= 1)
    bytes[index] = substitute(at(index + 1) ^ at(index + key.length));
  return bytes;
}

/** Section 4: sixteen mixing rounds in reverse, with a mashing round after the fifth and the eleventh. */
function decryptBlock(block: Buffer, key: Buffer): void {
  const word = (index: number): number => block.readUInt16LE((index & 3) * 2);
  const setWord = (index: number, value: number): unknown => block.writeUInt16LE(value & 0xffff, index * 2);
  const keyWord = (index: number): number => key.readUInt16LE(index * 2);
  for (let round = 15; round >= 0; round -= 1) {
    for (let index = 3; index >= 0; index -= 1) {
      const bits = rotations[index] ?? 0;
      const rotated = (word(index) >> bits) | (word(index) << (16 - bits));
      const mixed = (word(index - 1) & word(index - 2)) + (~word(index - 1) & word(index - 3));
      setWord(index, rotated - keyWord(round * 4 + index) - mixed);
    }
    if (round !== 11 && round !== 5) continue;
    for (let index = 3; index >= 0; index -= 1) setWord(index, word(index) - keyWord(word(index - 1) & 63));
  }
}

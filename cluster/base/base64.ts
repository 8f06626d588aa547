/** Base64 encoding (RFC 4648, padded) for code that cannot use Node or DOM APIs. */

const alphabet = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/';

export function base64(bytes: Uint8Array): string {
  let text = '';
  for (let i = 0; i < bytes.length; i += 3) {
    const group = ((bytes[i] ?? 0) << 16) | ((bytes[i + 1] ?? 0) << 8) | (bytes[i + 2] ?? 0);
    const byteCount = Math.min(3, bytes.length - i);
    for (let digit = 0; digit < 4; digit += 1) {
      text += digit <= byteCount ? alphabet[(group >> (18 - digit * 6)) & 0x3f] : '=';
    }
  }
  return text;
}

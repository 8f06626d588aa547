/** Rules for users' text files that the server and the console's preview share. */

/** By the byte order mark; UTF-8 without one. */
export function encodingOf([first, second]: Uint8Array): 'utf-8' | 'utf-16le' | 'utf-16be' {
  if (first === 0xff && second === 0xfe) return 'utf-16le';
  return first === 0xfe && second === 0xff ? 'utf-16be' : 'utf-8';
}

/** zkui exports a line break as a backslash and an n. */
export function zkuiValue(text: string): string {
  return text.replaceAll('\\n', '\n');
}

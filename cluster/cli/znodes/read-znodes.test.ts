import { expect, it } from 'vitest';
import { displayValue } from './read-znodes.ts';

it('shows CRLF as text, but not a character that could overwrite a line', () => {
  expect(displayValue(Buffer.from('a=1\r\nb=2\r\n'))).toBe('a=1\nb=2\n');
  for (const text of ['a\rb', 'a\u001b[2K']) expect(displayValue(Buffer.from(text))).toContain('binary data');
});

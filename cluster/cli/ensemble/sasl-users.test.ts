import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, expect, it } from 'vitest';
import { parseSaslUsers } from './sasl-users.ts';

const folder = mkdtempSync(join(tmpdir(), 'muster-users-'));
afterAll(() => rmSync(folder, { recursive: true }));

function parse(content: string | Buffer) {
  writeFileSync(join(folder, 'users'), content);
  return parseSaslUsers(join(folder, 'users'));
}

const clean = 'app:sécret\nops:a:b #c\n';

it.each([
  ['a byte order mark and CRLF', `\ufeff${clean.replaceAll('\n', '\r\n')}`],
  ['CR', clean.replaceAll('\n', '\r')],
  ['UTF-16LE', Buffer.from(`\ufeff${clean}`, 'utf16le')],
  ['UTF-16BE', Buffer.from(`\ufeff${clean}`, 'utf16le').swap16()],
  ['gzip', gzipSync(clean)],
  ['comments and indentation', `#a:x\n  // b:x\n;c:x\n \n\t${clean}`],
])('reads the same users from a file with %s', (_, content) => {
  expect(parse(content)).toEqual(parse(clean));
  expect(parse(content).map(({ name }) => name)).toEqual(['app', 'ops']);
});

it.each([
  [/Line 3 .* not name:password/, '\n\napp'],
  [/Line 2 .* repeats/, 'app:a\napp:b'],
  [/Line 1 .* spaces/, 'app: a'],
  [/line 2 is not UTF-8/, Buffer.from(`\n${clean}`, 'latin1')],
  [/exceeds the limit of 1 MiB/, ' '.repeat(2e6)],
  [/exceeds the limit of 1 MiB/, gzipSync(' '.repeat(2e6))],
])('rejects a file with %s', (message, content) => {
  expect(() => parse(content)).toThrow(message);
});

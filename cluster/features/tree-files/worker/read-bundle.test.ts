import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { decodeUtf8 } from '../../../base/utf8.ts';
import { encodeBundleHeader } from './bundle.ts';
import { openFile } from './load-tree.ts';

const folder = mkdtempSync(join(tmpdir(), 'muster-import-'));
afterAll(() => rmSync(folder, { recursive: true }));
const head = encodeBundleHeader({ path: '/', ensemble: 'a', zxid: '1' });

it.each([
  ['a zkui export', '/=a=1\\n2'],
  ['UTF-16 with CRLF', Buffer.from('\ufeff/=a=1\\n2\r\n', 'utf16le')],
  [
    'reformatted JSON lines',
    ` ${head}\n\n{"path":"/"}\n{ "text": "1\\n2", "path": "/a" }\n{ "znodes": 2, "end": true }`,
  ],
])('reads a two-line value from %s', async (_, content) => {
  writeFileSync(join(folder, 'tree'), content);
  const { tree } = await openFile(join(folder, 'tree'));
  expect(decodeUtf8(tree.get('/a')?.data ?? null)).toBe('1\n2');
});

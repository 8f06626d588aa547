import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeEach, expect, it } from 'vitest';
import { servePreferences } from './endpoint.ts';

const home = mkdtempSync(join(tmpdir(), 'muster-preferences-'));
const preferencesFile = join(home, 'preferences.json');
const port = (): number => (server.address() as AddressInfo).port;
const server = createServer(
  servePreferences({ preferencesFile, token: 'secret', port }, (_, response) => response.end()),
);
await once(server.listen(0, '127.0.0.1'), 'listening');

beforeEach(() => rmSync(preferencesFile, { force: true }));
afterAll(() => {
  server.close();
  rmSync(home, { recursive: true });
});

function request(body: string | null, headers: Record<string, string> = {}): Promise<Response> {
  return fetch(`http://127.0.0.1:${port()}/preferences`, {
    method: body === null ? 'GET' : 'PATCH',
    headers: { Authorization: 'Bearer secret', ...headers },
    body,
  });
}

it('merges changes by key', async () => {
  await request('{"settings":{"theme":"dark"},"favourites":{"/a":[1]}}');
  await request('{"settings":{"language":"zh"},"favourites":{"/b":[2]}}');
  expect(await (await request(null)).json()).toMatchObject({
    settings: { theme: 'dark', language: 'zh' },
    favourites: { '/a': [1], '/b': [2] },
  });
});

it('refuses a wrong token, another origin, invalid JSON and an oversized request', async () => {
  expect((await request(null, { Authorization: 'Bearer other' })).status).toBe(403);
  expect((await request('{}', { Origin: 'http://127.0.0.1:1' })).status).toBe(403);
  expect((await request('{"settings":')).status).toBe(400);
  expect((await request(' '.repeat(300_000))).status).toBe(413);
});

it('keeps and reports every invalid file, and continues with defaults', async () => {
  writeFileSync(preferencesFile, '{"settings":');
  expect((await (await request(null)).json()).settings).toEqual({});
  expect(readFileSync(`${preferencesFile}.invalid`, 'utf8')).toBe('{"settings":');
  writeFileSync(preferencesFile, '{"recent":1}');
  expect((await (await request(null)).json()).warnings).toEqual([
    expect.stringMatching(/recent: .*preferences.json.invalid.2/),
  ]);
  expect(readFileSync(`${preferencesFile}.invalid`, 'utf8')).toBe('{"settings":');
  expect(readFileSync(`${preferencesFile}.invalid.2`, 'utf8')).toBe('{"recent":1}');
});

it('does not overwrite the file of a newer version', async () => {
  writeFileSync(preferencesFile, '{"format":99}');
  expect(await (await request('{}')).text()).toContain('newer version');
  expect(readFileSync(preferencesFile, 'utf8')).toBe('{"format":99}');
});

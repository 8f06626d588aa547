import { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import type { ConnectionWish } from '../api/connections.ts';
import { ConnectionBook } from './connection-store.ts';

let folder: string;
let file: string;
let book: ConnectionBook;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'muster-connections-'));
  file = join(folder, 'home/connections.json');
  book = new ConnectionBook(file);
});
afterEach(() => rmSync(folder, { recursive: true }));

const wish: ConnectionWish = {
  ...{ name: 'orders', servers: 'zk1:2181', environment: 'staging', protection: 'confirm', tls: null },
  login: { scheme: 'digest', user: 'ann' },
};

it('keeps connections for their owner alone', () => {
  expect(book.all()).toEqual([]);
  const saved = book.save(null, wish);
  expect(saved).toMatchObject({ ok: true, value: wish });
  expect(new ConnectionBook(file).all()).toEqual(saved.ok ? [saved.value] : []);
  if (process.platform !== 'win32') expect(statSync(file).mode & 0o777).toBe(0o600);
});

it('has every name once, and forgets', () => {
  const saved = book.save(null, wish);
  const id = saved.ok ? saved.value.id : '';
  expect(book.save(null, wish)).toMatchObject({ ok: false, error: { code: 'refused' } });
  expect(book.save(id, { ...wish, servers: 'zk2' })).toMatchObject({ ok: true, value: { id } });
  book.forget(id);
  expect(book.all()).toEqual([]);
});

it('writes over no file that it cannot read', () => {
  book.save(null, wish);
  writeFileSync(file, '{"format":2}');
  expect(book.save(null, { ...wish, name: 'other' })).toMatchObject({ ok: false });
  expect(readFileSync(file, 'utf8')).toBe('{"format":2}');
});

/** Enforces the size budget of the console's initial load. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { repositoryRoot } from './make.js';

/** Gzipped scripts and styles, including the Overview screen and one message catalogue. */
const firstLoadKibMax = 300;

interface Chunk {
  readonly file: string;
  readonly imports?: readonly string[];
  readonly css?: readonly string[];
}

const folder = join(repositoryRoot, 'dist/renderer');

it(`loads at most ${firstLoadKibMax} KiB to show the Overview`, () => {
  const manifest = join(folder, '.vite/manifest.json');
  expect(existsSync(manifest)).toBe(true);
  const chunks: Readonly<Record<string, Chunk>> = JSON.parse(readFileSync(manifest, 'utf8'));
  const files = new Set<string>();
  const add = (name: string): void => {
    const chunk = chunks[name];
    if (chunk === undefined) throw new Error(`${name} is not in the build manifest`);
    if (files.has(chunk.file)) return;
    for (const file of [chunk.file, ...(chunk.css ?? [])]) files.add(file);
    for (const other of chunk.imports ?? []) add(other);
  };
  for (const name of ['index.html', 'i18n/catalogue.en.ts', 'views/overview/overview-screen.tsx']) add(name);
  const bytes = [...files].reduce((sum, file) => sum + gzipSync(readFileSync(join(folder, file))).length, 0);
  expect(bytes / 1024).toBeGreaterThan(50);
  expect(bytes / 1024).toBeLessThanOrEqual(firstLoadKibMax);
});

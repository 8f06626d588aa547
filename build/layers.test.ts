// Checks the layer table and keeps the configuration derived from it in sync.
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { biomeOverrides } from './biome-layers.js';
import { entries } from './entry-points.js';
import { isBelow, layerOf, layers, programFolders, type Runtime } from './layers.js';
import { repositoryRoot } from './make.js';

const read = (path: string) => JSON.parse(readFileSync(join(repositoryRoot, path), 'utf8'));
const clusterLayers = layers.filter(({ folder }) => /^(cluster\/|verify)/.test(folder));

describe('layer table', () => {
  it('lists each folder once', () => {
    const folders = layers.map(({ folder }) => folder);
    expect(folders).toEqual([...new Set(folders)]);
  });

  it('restricts pure layers to pure imports', () => {
    const targets = layers.filter(({ runtime }) => runtime === 'pure').flatMap(({ imports }) => imports);
    expect(targets.filter((target) => layerOf(`${target}/x.ts`)?.runtime !== 'pure')).toEqual([]);
  });

  it('keeps the store independent of the views', () => {
    const imports = layerOf('renderer/store/state.ts')?.imports;
    expect(
      imports?.filter((target) => isBelow('renderer/views', target) || isBelow(target, 'renderer/views')),
    ).toEqual([]);
  });

  it('forbids imports of entry points', () => {
    expect(layers.filter(({ imports }) => imports.some((path) => programFolders.includes(path)))).toEqual([]);
  });

  it('has no dependency cycles', () => {
    const order = clusterLayers.map(({ folder }) => folder);
    // The workers are one program, and import each other.
    const upward = clusterLayers
      .filter(({ folder }) => !folder.endsWith('/worker'))
      .flatMap(({ folder, imports }) =>
        imports
          .filter((target) => order.indexOf(target) > order.indexOf(folder))
          .map((target) => [folder, target]),
      );
    expect(upward).toEqual([]);
  });

  it('matches the longest folder and returns null for unlisted paths', () => {
    expect(layerOf('renderer/ui/button.tsx')?.folder).toBe('renderer/ui');
    expect(layerOf('renderer/main.tsx')?.folder).toBe('renderer');
    expect(layerOf('renderer/elsewhere/x.ts')).toBeNull();
    expect(layerOf('cluster/stray.ts')).toBeNull();
  });

  it('lists only existing entry points', () => {
    expect(entries.filter((entry) => !existsSync(join(repositoryRoot, entry)))).toEqual([]);
  });
});

describe('derived configuration', () => {
  it('matches the overrides in biome.json (regenerate with node build/biome-layers.js)', () => {
    expect(read('biome.json').overrides).toEqual(biomeOverrides());
  });

  it.each([['pure'], ['node']] as const)('matches the folders in tsconfig.%s.json', (runtime) => {
    const { include, exclude } = read(`build/tsconfig.${runtime}.json`);
    const isListed = (folder: string, list: readonly string[]) =>
      list.some((path) => isBelow(`../${folder}`, path));
    expect(
      clusterLayers.filter(({ folder }) => isListed(folder, include) && !isListed(folder, exclude)),
    ).toEqual(clusterLayers.filter((layer) => layer.runtime === runtime));
  });

  it('gives each runtime only its own global types', () => {
    const types = (runtime: Runtime) => read(`build/tsconfig.${runtime}.json`).compilerOptions.types;
    expect({ pure: types('pure'), node: types('node'), renderer: types('renderer') }).toEqual({
      pure: [],
      node: ['node'],
      renderer: ['vite/client'],
    });
  });
});

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { writeServers } from '#features/shared/copies/testing/recording.ts';
import { create, first, log, second, snapshot } from '#features/shared/copies/testing/small-files.ts';
import { EnsembleHistory } from './ensemble-history.ts';

it('has the moments during which the last snapshot of an epoch was written', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'muster-history-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const head = create(first + 1, 1);
  const rest = [2, 3, 4].map((count) => create(first + count, count));
  const files = {
    ...snapshot(0),
    ...snapshot(first + 2, head, ...rest),
    ...log(head, ...rest, create(second + 1, 5)),
  };
  const data = join(writeServers(folder, [files]), 'zk1');
  const ensemble = new EnsembleHistory();
  await ensemble.update({
    engine: 'zookeeper',
    cluster: null,
    directories: [{ data, logs: data }],
    committed: [second + 1],
    replacements: [],
    backups: [],
  });
  const { history } = ensemble;
  expect(await history.newest()).toMatchObject({ first: first + 4, last: second + 1 });
  expect(await history.withTrees([first + 3], ({ zxid }) => zxid)).toBe(first + 3);
});

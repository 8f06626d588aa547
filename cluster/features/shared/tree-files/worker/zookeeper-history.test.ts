import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { type Files, writeServers } from '#features/shared/copies/testing/recording.ts';
import { create, first, log, second, snapshot } from '#features/shared/copies/testing/small-files.ts';
import { EnsembleHistory } from './ensemble-history.ts';

async function historyOf(servers: readonly Files[], committed: number) {
  const folder = mkdtempSync(join(tmpdir(), 'muster-history-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  writeServers(folder, servers);
  const ensemble = new EnsembleHistory();
  await ensemble.update({
    engine: 'zookeeper',
    cluster: null,
    directories: servers
      .map((_, index) => join(folder, `zk${index + 1}`))
      .map((data) => ({ data, logs: data })),
    committed: [committed],
    replacements: [],
    backups: [],
  });
  return ensemble.history;
}

it('has the moments during which the last snapshot of an epoch was written', async () => {
  const head = create(first + 1, 1);
  const rest = [2, 3, 4].map((count) => create(first + count, count));
  const files = {
    ...snapshot(0),
    ...snapshot(first + 2, head, ...rest),
    ...log(head, ...rest, create(second + 1, 5)),
  };
  const history = await historyOf([files], second + 1);
  expect(await history.newest()).toMatchObject({ first: first + 4, last: second + 1 });
  expect(await history.withTrees([first + 3], ({ zxid }) => zxid)).toBe(first + 3);
});

it.each([
  ['has no gap at the start of an epoch that one server has reached by its log', {}, [0]],
  [
    'begins again at the start of an epoch if every server has received its snapshot',
    snapshot(first),
    [0, first],
  ],
])('%s', async (_, received, starts) => {
  const logged = log(create(first + 1, 1));
  const servers = [
    { ...snapshot(first), ...logged },
    { ...snapshot(0), ...received, ...logged },
  ];
  const history = await historyOf(servers, first + 1);
  expect(history.pieces.map(({ from }) => from)).toEqual(starts);
  expect(await history.withTrees([first + 1], ({ zxid }) => zxid)).toBe(first + 1);
});

import { expect, it } from 'vitest';
import {
  collected,
  epochs,
  outline,
  serving,
} from '#features/production/outage/diagnosis/testing/collected.ts';
import {
  diagnoseAt,
  diagnoseFiles,
  fixturePath,
} from '#features/production/outage/diagnosis/testing/outages.ts';
import type { Files } from '#features/shared/copies/testing/recording.ts';
import { create, first, log, second, snapshot } from '#features/shared/copies/testing/small-files.ts';

const [shared, lost, later] = [create(first + 1, 1), create(first + 2, 2), create(second + 1, 2)];
const current = { ...snapshot(0), ...log(shared), ...log(later), ...epochs('2', '2') };
/** Server 3 has applied a write that the others lack, and has then received their tree. */
const rejoined = (old: Files) => ({
  ...snapshot(first + 2, shared, lost),
  ...snapshot(second + 1, shared, later),
  ...epochs('2', '2'),
  ...old,
});

it('finds no fault after `reconfig` and a rolling restart, although the times of `/zookeeper/config` differ', async () => {
  expect(await diagnoseAt(fixturePath('reconfigured.tgz'), fixturePath(''))).toMatchObject({ plan: null });
});

it('offers the writes in an old snapshot, once a quorum serves', async () => {
  const files = rejoined({});
  const { plan } = await diagnoseFiles(collected([...serving(current), { files, mode: 'follower' }]));
  expect(plan?.choices?.map(({ kind }) => kind)).toEqual(['import', 'discard']);
  expect(
    outline(await diagnoseFiles(collected([{ files: current }, { files: current }, { files }]))),
  ).toMatch(/^repair:( start\d){3} verify$/);
});

it('makes no repair because of an old snapshot, if no log shows where its epoch has ended', async () => {
  const purged = { ...snapshot(second + 1, shared, later), ...epochs('2', '2') };
  const evidence = collected([...serving(purged), { files: rejoined({}), mode: 'follower' }]);
  expect((await diagnoseFiles(evidence)).plan).toBeNull();
});

it('offers the writes in an old log of a serving member, and stops no server for them', async () => {
  const files = collected([...serving(current), { files: rejoined(log(shared, lost)), mode: 'follower' }]);
  const { plan } = await diagnoseFiles(files);
  const id = plan?.choices?.find(({ kind }) => kind === 'import')?.id ?? '';
  expect(outline(await diagnoseFiles(files, { confirm: [id] }))).toBe('repair: export import verify');
});

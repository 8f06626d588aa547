import { assert, expect, it } from 'vitest';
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
  writeEvidence,
} from '#features/production/outage/diagnosis/testing/outages.ts';
import { leftOutTexts } from '#features/production/outage/repair-plan/left-out.ts';
import type { CopyBranch } from '#features/production/outage/repair-plan/situation.ts';
import type { Files } from '#features/shared/copies/testing/recording.ts';
import { create, first, log, second, snapshot } from '#features/shared/copies/testing/small-files.ts';
import { examinePaths } from './diagnose.ts';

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

it('does not call the data of the servers the newest while an earlier copy has further writes', async () => {
  const earlier = collected([{ files: { ...snapshot(first + 2, shared, lost), ...log(shared, lost) } }]);
  const verify = [writeEvidence(earlier)];
  const { plan } = await diagnoseFiles(collected(serving(current)), { verify });
  expect(plan?.summary.filter((it) => String(it).includes('newest')).map(String)).toEqual([
    expect.stringMatching(/^An earlier copy has writes that the servers lack/),
  ]);
});

it('does not call transactions without writes imported', async () => {
  const files = collected([...serving(current), { files: rejoined(log(shared, lost)), mode: 'follower' }]);
  const examined = await examinePaths([writeEvidence(files)], {});
  assert(examined.ok);
  const situation = { ...examined.value.context, givenUp: [{ from: first + 2, to: first + 2 }] };
  const branch = situation.members.flatMap(({ data }) => data.files?.branches ?? [])[0];
  const textWith = (changes: Partial<CopyBranch>) => {
    Object.assign(branch ?? {}, changes);
    return leftOutTexts(situation, { isFinal: true }).join(' ');
  };
  expect(textWith({})).toContain('is left out, apart from any change that was imported');
  expect(textWith({ lacksChanges: false })).toContain('is in service under a new zxid');
  expect(textWith({ writes: [] })).toContain('of zk-3 is left out (0x100000002).');
});

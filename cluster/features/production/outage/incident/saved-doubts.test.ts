import { join } from 'node:path';
import { assert, expect, it } from 'vitest';
import { temporaryFolder } from '#control/supervisor/testing/temporary-folder.ts';
import { examinePaths } from '#features/production/outage/diagnosis/worker/diagnose.ts';
import { create, first, log, second, snapshot } from '#features/shared/copies/testing/small-files.ts';
import { collected, epochs, serving } from '../diagnosis/testing/collected.ts';
import { writeEvidence } from '../diagnosis/testing/outages.ts';
import { Incident } from './incident-folder.ts';
import { withSavedDoubts } from './saved-doubts.ts';

const [shared, lost, next] = [create(first + 1, 1, 1), create(first + 2, 2, 2), create(second + 1, 2, 3)];
const quorum = { ...snapshot(0), ...log(shared), ...log(next), ...epochs('2', '2') };
const rejoined = {
  ...snapshot(0),
  ...log(shared, lost),
  ...snapshot(second + 1, shared, next),
  ...epochs('2', '2'),
};
const corrected = collected([...serving(quorum), { files: rejoined, mode: 'follower' }]);
const unsynced = { ...corrected, 'zk-2/conf/zoo.cfg': `${corrected['zk-2/conf/zoo.cfg']}forceSync=no\n` };

/** Each call is a new incident in the same home. */
async function repairIn(home: string, files: typeof corrected, confirm: readonly string[] = []) {
  const incident = Incident.create(join(home, 'incidents'), {});
  const examine = withSavedDoubts((path, choices) => examinePaths([path], choices), incident);
  const examined = await examine(writeEvidence(files), { confirm });
  assert(examined.ok);
  return examined.value.repair;
}

it('keeps a doubt after its sign has gone, until a person has decided', async () => {
  const home = temporaryFolder();
  expect(await repairIn(home, corrected)).toBeNull();
  expect((await repairIn(home, unsynced))?.decision).toBe('chooseInQuorum');
  const discard = (await repairIn(home, corrected))?.choices?.find(({ kind }) => kind === 'discard');
  assert(discard !== undefined);
  const { confirmed = [] } = (await repairIn(home, corrected, [discard.id])) ?? {};
  await repairIn(home, corrected, [discard.id, ...confirmed]);
  expect(await repairIn(home, unsynced)).toBeNull();
});

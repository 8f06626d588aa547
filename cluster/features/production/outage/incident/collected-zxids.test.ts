import { expect, it } from 'vitest';
import { ok } from '#base/result.ts';
import { temporaryFolder } from '#control/supervisor/testing/temporary-folder.ts';
import type { Examination } from '../diagnosis/analysis/analyze.ts';
import { olderDataLoss } from '../repair-plan/older-data.ts';
import type { ReachedZxid } from '../repair-plan/reached-zxid.ts';
import { type Sketch, sampleSituation, sketchMembers } from '../repair-plan/testing/sample-situation.ts';
import { withCollectedZxids } from './collected-zxids.ts';

const serving = { state: 'serving', isLeader: true } as const;

/** Each call is a new incident on one server, and returns the loss that it finds. */
function incidents() {
  const store = { home: temporaryFolder(), hosts: [{ id: 'ssh://zk-1', name: 'zk-1' }] };
  return async (sketch: Sketch, confirm: readonly string[] = []) => {
    const examine = withCollectedZxids(async (_, choices) => {
      const found = choices.collectedZxids?.get('zk-1');
      const earlier: ReachedZxid[] = found
        ? [{ ...found, kind: 'collection', source: '', isResynchronized: false }]
        : [];
      const members = sketchMembers([
        { epoch: 0, ...sketch, reached: [...(sketch.reached ?? []), ...earlier] },
      ]);
      return ok({ context: sampleSituation(members, { confirmed: choices.confirm ?? [] }) } as Examination);
    }, store);
    const examined = await examine('', { confirm });
    if (!examined.ok) throw new Error(String(examined.error.what));
    return olderDataLoss(examined.value.context);
  };
}

it('remembers the highest zxid until a lower one is confirmed and verified', async () => {
  const examine = incidents();
  for (const sketch of [{ zxid: 10 }, { zxid: 20 }, {}]) expect(await examine(sketch)).toBeUndefined();
  const { id = '', ranges } = (await examine({ zxid: 9 })) ?? {};
  expect(ranges).toEqual([{ from: 10, to: 20 }]);
  await examine({ zxid: 9 }, [id]);
  expect(await examine({ zxid: 9, ...serving })).toMatchObject({ id, isAccepted: false });
  await examine({ zxid: 9, ...serving }, [id]);
  expect(await examine({ zxid: 9 })).toBeUndefined();
});

it('keeps the zxid of each host apart', async () => {
  const hosts = ['zk-1', 'zk-2'].map((name) => ({ id: `ssh://${name}`, name }));
  const context = sampleSituation(sketchMembers([{ zxid: 10 }, { zxid: 20 }]));
  let recorded: readonly number[] = [];
  const examine = withCollectedZxids(
    async (_, { collectedZxids }) => {
      recorded = [...(collectedZxids?.values() ?? [])].map(({ zxid }) => zxid);
      return ok({ context } as Examination);
    },
    { home: temporaryFolder(), hosts },
  );
  for (const _ of ['records', 'reads']) await examine('', {});
  expect(recorded).toEqual([10, 20]);
});

it('does not ask again about a verified restore that the log still shows', async () => {
  const examine = incidents();
  const reached = [{ kind: 'log', zxid: 20, atMs: 1, source: '', isResynchronized: false }] as const;
  const { id = '' } = (await examine({ zxid: 9, reached })) ?? {};
  await examine({ zxid: 9, reached }, [id]);
  expect(await examine({ zxid: 9, reached })).toMatchObject({ isAccepted: false });
  await examine({ zxid: 9, reached, ...serving }, [id]);
  for (const zxid of [10, 11]) expect(await examine({ zxid, reached })).toMatchObject({ isAccepted: true });
});

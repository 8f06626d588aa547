import { describe, expect, it } from 'vitest';
import { opcodes } from '#engine/store/wire/opcodes.ts';
import {
  collected,
  epochs,
  outline,
  serving,
} from '#features/production/outage/diagnosis/testing/collected.ts';
import {
  diagnoseFiles,
  type Files,
  writeEvidence,
} from '#features/production/outage/diagnosis/testing/outages.ts';
import { create, first, log, second, snapshot } from '#features/shared/copies/testing/small-files.ts';
import { multi, txn } from '#zookeeper-files/format/testing/txn-bytes.ts';

const shared = create(first + 1, 1, 1_000);
const tailAt = (...times: readonly number[]) =>
  times.map((timeMs, index) => create(first + 2 + index, 2 + index, timeMs));
const burst = tailAt(2_000, 2_001, 2_002);
const line = (text: string) => `2027-01-01 00:00:00,000 [myid:2] - INFO  [main:QuorumPeer@1] - ${text}\n`;

interface Outage {
  readonly tail?: readonly Uint8Array[];
  /** The time of the first transaction of the next leader. */
  readonly successorMs?: number;
  readonly setting?: string;
  readonly text?: readonly string[];
}

/** Only server 3 has the tail. It is stopped, or has received the tree of the others. */
function evidenceOf(
  { tail = burst, successorMs = 90_000, setting = '', text }: Outage,
  hasRejoined: boolean,
) {
  const next = create(second + 1, 2, successorMs);
  const quorum = { ...snapshot(0), ...log(shared), ...log(next), ...epochs('2', '2') };
  const own = { ...snapshot(0), ...log(shared, ...tail), ...epochs('1', '1') };
  const rejoined = { ...own, ...snapshot(second + 1, shared, next), ...epochs('2', '2') };
  const files = collected([
    ...serving(quorum),
    hasRejoined ? { files: rejoined, mode: 'follower' } : { files: own },
  ]);
  const configured = [1, 2, 3].map((id) => {
    const name = `zk-${id}/conf/zoo.cfg`;
    return [name, `${files[name]}tickTime=2000\n${setting}\n`];
  });
  return {
    ...files,
    ...Object.fromEntries(configured),
    ...(text && { 'zk-2/logs/zookeeper.log': text.map(line).join('') }),
  } as Files;
}

const started = (zxid: string) => [
  'Reading configuration from: /opt/zk/conf/zoo.cfg',
  `New election. My id = 2, proposed zxid=${zxid}`,
];

describe.each([false, true])('the last writes of a leader (rejoined: %s)', (hasRejoined) => {
  const diagnose = (outage: Outage) => {
    const files = evidenceOf(outage, hasRejoined);
    return diagnoseFiles(files, hasRejoined ? { verify: [writeEvidence(files)] } : {});
  };

  it.each<[string, Outage, string]>([
    ['outlast `syncLimit`', { tail: tailAt(2_000, 5_000, 8_000, 11_000, 14_000) }, 'longer than `syncLimit`'],
    ['were not synced', { setting: 'forceSync=no' }, 'with `forceSync=no`, zk-1, zk-2 can lose'],
    [
      'were seen by a refused client',
      {
        text: [
          'Refusing session request for client /10.0.0.9:40000 as it has seen zxid 0x100000003 our last zxid is 0x100000001 client must try another server',
        ],
      },
      'A client has seen',
    ],
    [
      'were in a log that has gone back',
      { text: [...started('0x100000003'), ...started('0x100000001')] },
      'the log of zk-2 has gone back',
    ],
  ])('need a choice if they %s', async (_name, outage, reason) => {
    const { plan } = await diagnoseFiles(evidenceOf(outage, hasRejoined));
    expect(plan?.choices?.map(({ kind }) => kind)).toEqual(['import', 'discard']);
    expect(String(plan?.summary)).toMatch(new RegExp(`lacks writes that zk-3 has.*${reason}`));
  });

  it.each([
    ['a connection has seen them', {}, true],
    ['only a connection of another ensemble has seen their zxid', { serverList: ['other:2888'] }, false],
  ])('are in doubt or not if %s', async (_name, facts, isChoice) => {
    const served = { znodes: 8, stamp: null, isLost: false };
    const sign = { kind: 'connection', zxid: first + 3, atMs: 2_500, source: 'orders', served } as const;
    const signs = [{ ...sign, isResynchronized: false }];
    const observed = [{ signs, accepted: null, serverList: [], areFilesSupplied: false, ...facts }];
    const { plan } = await diagnoseFiles(evidenceOf({}, hasRejoined), { observed });
    expect(plan?.choices?.map(({ kind }) => kind) ?? []).toEqual(isChoice ? ['import', 'discard'] : []);
  });

  it.each<[string, Outage]>([
    ['a burst', {}],
    ['the queue of a suspended leader', { tail: tailAt(2_000, 60_000, 60_001), successorMs: 30_000 }],
  ])('are named, and need no choice, if they are only %s', async (_name, outage) => {
    const diagnosis = await diagnose(outage);
    expect(outline(diagnosis)).toBe(hasRejoined ? 'undefined: undefined' : 'repair: start3 verify');
    const text = String(hasRejoined ? diagnosis.verification : diagnosis.plan?.summary);
    expect(text).toMatch(
      /3 transactions of zk-3 are left out \(0x100000002-0x100000004: create .*saved in .*zk-3/,
    );
    expect(text).not.toContain('everything');
  });
});

it("does not count Muster's commit test as a write", async () => {
  const check: ReturnType<typeof multi> = (writer) => {
    writer.writeBuffer(Buffer.from('/'));
    writer.writeInt32(-1);
  };
  const checked = txn(first + 2, opcodes.multi, multi([opcodes.check, check]), { timeMs: 2_000 });
  const diagnosis = await diagnoseFiles(evidenceOf({ tail: [checked], setting: 'forceSync=no' }, true));
  expect(diagnosis.plan).toBeNull();
});

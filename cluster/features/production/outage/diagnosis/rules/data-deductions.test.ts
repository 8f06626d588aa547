import { expect, it } from 'vitest';
import { opcodes } from '#engine/store/wire/opcodes.ts';
import { create, first, log, snapshot } from '#features/shared/copies/testing/small-files.ts';
import { dataSet, txn } from '#zookeeper-files/format/testing/txn-bytes.ts';
import { collected, epochs, serving } from '../testing/collected.ts';
import { activeCauses, diagnoseFiles } from '../testing/outages.ts';

it.each([
  ['', true],
  ['2000000', true],
  ['8388608', false],
])(
  'judges a record of 3 MB on a stopped server whose files give the limit "%s"',
  async (limit, isTooLarge) => {
    const write = txn(
      first + 2,
      opcodes.setData,
      dataSet('/n1', { data: 'x'.repeat(3_000_000), version: 1 }),
    );
    const files = { ...snapshot(0), ...log(create(first + 1, 1, 1), write), ...epochs('1', '1') };
    const diagnosis = await diagnoseFiles(
      collected([...serving(files), { files }], { configuredMaxBuffer: limit }),
    );
    expect(activeCauses(diagnosis).includes('requestTooLarge on 3')).toBe(isTooLarge);
  },
);

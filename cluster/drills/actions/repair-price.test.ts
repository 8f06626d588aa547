import { expect, it } from 'vitest';
import { componentRepair } from '#api/faults/faults.ts';
import { repairPrice } from './repair-price.ts';

it('charges for a repair without a target even after the diagnosis', () => {
  const price = (repair: object) =>
    repairPrice(componentRepair.parse(repair), { configuration: 10, other: 0, withoutTarget: 10 });
  expect(
    [{ component: 'links' }, { component: 'load', member: 1 }, { component: 'configuration', member: 1 }].map(
      price,
    ),
  ).toEqual([10, 10, 10]);
  expect(
    [
      { component: 'links', member: 2 },
      { component: 'load', client: '0x1f' },
    ].map(price),
  ).toEqual([0, 0]);
});

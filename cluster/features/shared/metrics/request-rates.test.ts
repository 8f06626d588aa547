import { expect, it } from 'vitest';
import { RequestRates } from './request-rates.ts';

const emptyTotals = () => ({ byOperation: new Map<string, number>(), byError: new Map<string, number>() });

it('gives each operation and error a rate, and sums the rare ones', () => {
  const [rates, totals] = [new RequestRates(), emptyTotals()];
  totals.byOperation.set('getData', 100);
  expect(rates.sample(totals, 1_000)).toEqual([]);
  totals.byOperation.set('getData', 140).set('sync', 2).set('getAcl', 4);
  totals.byError.set('noAuth', 8).set('notEmpty', 2);
  const values = Object.fromEntries(rates.sample(totals, 3_000).map(({ metric, value }) => [metric, value]));
  expect(values).toMatchObject({ getData: 20, create: 0, otherOperations: 3, noAuth: 4, otherErrors: 1 });
});

it('has no rate across a reset', () => {
  const [rates, totals] = [new RequestRates(), emptyTotals()];
  totals.byOperation.set('create', 100);
  rates.sample(totals, 1_000);
  expect(rates.sample(emptyTotals(), 2_000)).toEqual([]);
});

// @module-tag slow-file
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { parseExactJson } from './exact-numbers.ts';
import { readHistory } from './history-read.ts';

function firstValue(text: string) {
  const read = readHistory(text, 'file');
  return read.ok ? read.value.events[0]?.value : read.error;
}

it('distinguishes adjacent integers of any size in JSON and EDN', () => {
  const json = (value: unknown) => firstValue(`{"process":0,"type":"invoke","f":"write","value":${value}}`);
  fc.assert(
    fc.property(fc.bigInt({ min: -(2n ** 70n), max: 2n ** 70n }), (value) => {
      expect(json(value)).not.toBe(json(value + 1n));
      expect(json(value)).not.toBe(json(`"${value}"`));
      expect(json(`${value}.0`)).toBe(firstValue(`{:process 0 :type :invoke :f :write :value ${value}N}`));
    }),
    { seed: 1 },
  );
});

it('distinguishes long fractions and extreme exponents', () => {
  expect(
    new Set(['0.1', '0.10000000000000000001', '0', '1e-999', '1e999', '2e999'].map(parseExactJson)).size,
  ).toBe(6);
});

it('matches JSON.parse for all other input', () => {
  fc.assert(
    fc.property(fc.json(), (text) => void expect(parseExactJson(text)).toEqual(JSON.parse(text))),
    { seed: 1 },
  );
});

it.each(['"type":"invoke","f":"write"', '"type":"ok","f":"read"'])(
  'rejects a misnamed value field: %s',
  (event) => {
    expect(firstValue(`{"process":0,${event},"val":1}`)).toEqual({
      place: 'file:1',
      message: expect.stringContaining('without "value" (unknown fields: ["val"])'),
    });
  },
);

import { expect, it } from 'vitest';
import { migrate, type StoredKind, withFormat } from './migrate.ts';

const append = (step: string) => (content: unknown) => ({ steps: `${Object(content).steps}${step}` });
const kind: StoredKind = { firstFormat: 2, migrations: [append('a'), append('b')] };

it.each([
  [{}, 'ab'],
  [{ format: 2 }, 'ab'],
  [{ format: 3 }, 'b'],
  [{ format: 4 }, ''],
])('runs the later migrations of %j in their order', (number, steps) => {
  expect(migrate(kind, { ...number, steps: '' })).toEqual({ ok: true, value: { format: 4, steps } });
});

it.each([
  [5, 'newerFormat'],
  [1, 'olderFormat'],
])('refuses format %i', (format, refusal) => {
  expect(migrate(kind, { format })).toMatchObject({ ok: false, error: { kind: refusal } });
});

it('writes the current number first, in the field of its kind', () => {
  expect(JSON.stringify(withFormat(kind, { a: 1, format: 2 }))).toBe('{"format":4,"a":1}');
  expect(withFormat({ field: 'version', migrations: [] }, {})).toEqual({ version: 1 });
});

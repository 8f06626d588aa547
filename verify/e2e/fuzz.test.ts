/** Fuzzes every decoder. For a longer run, use `npm run fuzz -- --inputs 1000000`. */
// @module-tag sampled
import { afterAll, describe, expect, it } from 'vitest';
import { sampleSize } from '#build/sample-size.ts';
import { clientDecoders } from './testing/fuzz/client-decoders.ts';
import { consoleDecoders } from './testing/fuzz/console-decoders.ts';
import { type FuzzReport, fuzz } from './testing/fuzz/fuzz.ts';
import { interopDecoders } from './testing/fuzz/interop-decoders.ts';
import { memberDecoders } from './testing/fuzz/member-decoders.ts';

const decoders = [...clientDecoders, ...memberDecoders, ...interopDecoders, ...consoleDecoders];
const totalInputs = Number(process.env['FUZZ_INPUTS'] ?? sampleSize({ quick: 2_000, full: 40_000 }));
const inputs = Math.ceil(totalInputs / decoders.length);
const seed = Number(process.env['FUZZ_SEED'] ?? process.env['TEST_SEED']);
/** Allows for uncollected garbage. The limit does not depend on the number of inputs. */
const growthBytesMax = 200 * 1024 * 1024;
const timeoutMs = 60_000 + inputs;

describe(`decoders with ${inputs} inputs each (seed ${seed})`, () => {
  const reports: FuzzReport[] = [];

  it.each(decoders)('$name', { timeout: timeoutMs }, (decoder) => {
    const report = fuzz(decoder, { inputs, seed });
    reports.push(report);
    expect(report.growthBytes).toBeLessThan(growthBytesMax);
  });

  afterAll(() => {
    if (process.env['FUZZ_INPUTS'] === undefined) return;
    for (const { name, perSecond, slowestMs, growthBytes: heldBytes } of reports) {
      const stats = [`${perSecond} inputs/s`, `slowest ${slowestMs.toFixed(1)} ms`];
      console.log(`${name.padEnd(28)}${stats.join(', ')}, RSS +${Math.round(heldBytes / 2 ** 20)} MiB`);
    }
  });
});

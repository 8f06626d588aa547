import { expect, it } from 'vitest';
import { drillFile } from '#drills/drill-file.ts';
import { minimalDrillFile, observationWith, secondAt } from '#drills/testing/sample.ts';
import { SymptomWatch } from './symptom-watch.ts';

const healthy = observationWith();
const writes = { ...secondAt(0).writes, failed: 20 };
const failing = observationWith({
  workload: {
    ...healthy.workload,
    seconds: healthy.workload.seconds.map((second) => ({ ...second, writes })),
  },
});
const noErrors = { probe: 'errors', tolerance: { max: 1 } };
const neverClears = [{ probe: 'health', tolerance: 'degraded' }];
const ended = 'The symptom ended without a repair, 3 s after the alert:';

// Each character is one second, in which requests fail (x) or succeed (.).
it.each<[string, object, string, string[]]>([
  ['accepts a symptom with a brief interruption', {}, 'xx.xx', []],
  ['reports a symptom that ends, even if it returns', {}, 'x...x', [`${ended} Writes are slow or time out.`]],
  ['lets the symptom of an automatic recovery end', { mode: 'automatic' }, 'x....', []],
  [
    'reports a symptom that never appears',
    {},
    '.....',
    ['The symptom did not appear: Writes are slow or time out.'],
  ],
  [
    'checks the alert of a surprise by its own condition',
    { alertClears: neverClears },
    'x....',
    [`${ended} Writes are slow or time out.`],
  ],
  [
    'reports a follow-up that stops being true',
    { presentsAs: [], alertClears: neverClears, followUps: [{ unless: noErrors, text: 'Still failing.' }] },
    'x....',
    [`${ended} Still failing.`],
  ],
  [
    'reports an alert without a condition',
    { presentsAs: [], alert: 'Down.' },
    'x',
    ['Nothing measures "Down." Add `alertClears` to the drill.'],
  ],
])('%s', (_name, changes, seconds, deviations) => {
  const drill = drillFile.parse({
    ...minimalDrillFile,
    mode: 'manual',
    presentsAs: ['slowWrites'],
    ...changes,
  });
  const watch = new SymptomWatch(drill, new Map());
  for (const [index, state] of [...seconds].entries())
    watch.observe({ ...(state === 'x' ? failing : healthy), nowMs: healthy.nowMs + index * 1_000 });
  expect(watch.deviations).toEqual(deviations);
});

import { expect, it } from 'vitest';
import { drillFile } from './drill-file.ts';
import { sampleDrill, smallest } from './testing/sample.ts';
import { wanted } from './wanted.ts';

it('collects the reads that all checks require, without duplicates', () => {
  expect(wanted(sampleDrill)).toEqual({ znodes: [], subtrees: [], backups: false });
  const drill = drillFile.parse({
    ...smallest,
    success: [{ probe: 'subtree', with: { path: '/config' }, tolerance: 'same' }],
    abort: [{ probe: 'znode', with: { path: '/a' }, tolerance: null }],
    operators: {
      ...smallest.operators,
      reference: [
        { wait: { probe: 'backupAge', tolerance: { max: 60 } } },
        { wait: { probe: 'znode', with: { path: '/a' }, tolerance: 'x' } },
      ],
    },
  });
  expect(wanted(drill)).toEqual({ znodes: ['/a'], subtrees: ['/config'], backups: true });
});

import { expect, it } from 'vitest';
import { formatFileTimes } from './test-times.js';

it('adds up the runs of a file, and lists the files with the most CPU time first', () => {
  const lines = [
    { file: 'a.test.ts', project: 'unit', cpuS: 2, wallS: 3 },
    { file: 'b.interop.test.ts', project: 'interop', cpuS: 1, wallS: 60 },
    { file: 'b.interop.test.ts', project: 'paxos', cpuS: 4, wallS: 9 },
    { file: 'a.test.ts', project: 'unit', cpuS: 5.2, wallS: 7 },
  ].map((time) => `${JSON.stringify(time)}\n`);
  expect(formatFileTimes(lines.join(''), 2).split('\n').slice(1)).toEqual([
    '    7 s   10 s  a.test.ts',
    '    4 s    9 s  b.interop.test.ts (Paxos)',
    '',
  ]);
});

import { expect, it } from 'vitest';
import { noon } from '#renderer/store/testing/samples.ts';
import { chartsToCsv } from './charts-csv.ts';

it('writes one row per sample in range and leaves missing values empty', () => {
  const timesMs = [0, 1, 2, 3].map((second) => noon + second * 1_000);
  const line = (label: string, values: readonly (number | null)[]) => ({ label, token: '--accent', values });
  const charts = [
    { title: 'Memory, "all"', unitName: 'B', timesMs, lines: [line('Member 1', [1, 2, null, 4])] },
    { title: 'Term', unitName: '', timesMs, lines: [line('Member 1', [7, 7, 7, 8])] },
  ];
  expect(chartsToCsv(charts, { fromMs: noon + 1_000, toMs: noon + 2_000 })).toBe(
    [
      'time,"Memory, ""all"", Member 1 (B)","Term, Member 1"',
      '2027-01-15T08:00:01.000Z,2,7',
      '2027-01-15T08:00:02.000Z,,7',
      '',
    ].join('\r\n'),
  );
});

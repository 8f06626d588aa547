/** Value format, axis tick type and export name for each metric unit. */
import type { NumberFormats } from '#renderer/format/numbers.ts';
import type { ChartUnit } from '#renderer/ui/chart-model.ts';
import type { MetricUnit } from './chart-definitions.ts';

interface UnitFormat {
  readonly unit: ChartUnit;
  /** Unit of the raw values in CSV exports. */
  readonly name: string;
  readonly format: (value: number) => string;
}

export function unitFormat(unit: MetricUnit, { count, bytes, duration }: NumberFormats): UnitFormat {
  switch (unit) {
    case 'count':
      return { unit: 'whole', name: '', format: count };
    case 'perSecond':
      return { unit: 'whole', name: '1/s', format: (value) => `${count(value)}/s` };
    case 'bytes':
      return { unit: 'bytes', name: 'B', format: bytes };
    case 'bytesPerSecond':
      return { unit: 'bytes', name: 'B/s', format: (value) => `${bytes(value)}/s` };
    case 'duration':
      return { unit: 'any', name: 'ms', format: duration };
    case 'percent':
      return { unit: 'whole', name: '%', format: (value) => `${count(value)} %` };
  }
}

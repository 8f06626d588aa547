/** How the engine's log is shown. */

import { byImplementation } from '#api/engine/engines.ts';
import { type LogOperation, logOperation } from '#api/history/log.ts';
import { hex } from '#base/ids.ts';
import { selectEngine, selectShowsFiles } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { useFormats } from '../../shared/text/use-formats.ts';
import type { Marker } from './index-markers.tsx';
import type { LogMark } from './log-rows.ts';

interface LogFormat {
  readonly indexIsZxid: boolean;
  readonly indexWidth: string;
  readonly operations: readonly LogOperation[];
  readonly marks: readonly LogMark[];
  readonly markers: readonly Marker[];
}

const formats = byImplementation<LogFormat>({
  embedded: {
    indexIsZxid: false,
    indexWidth: '5.5rem',
    operations: logOperation.exclude(['error', 'corrupt']).options,
    marks: ['applied', 'committed', 'uncommitted'],
    markers: ['commit', 'applied', 'persisted', 'snapshot'],
  },
  zookeeper: {
    indexIsZxid: true,
    indexWidth: '8.5rem',
    operations: [
      'createSession',
      'closeSession',
      'create',
      'delete',
      'setData',
      'setAcl',
      'check',
      'multi',
      'error',
      'corrupt',
    ],
    marks: ['applied', 'uncommitted'],
    markers: ['applied', 'snapshot'],
  },
});

/** Files do not record which transactions were applied. */
const fileFormat: LogFormat = { ...formats.zookeeper, marks: [], markers: ['snapshot'] };

export function useLogFormat(): LogFormat {
  return useSelect((state) => (selectShowsFiles(state) ? fileFormat : formats[selectEngine(state)]));
}

export function useFormatIndex(): (index: number) => string {
  const { count } = useFormats();
  return useLogFormat().indexIsZxid ? hex : count;
}

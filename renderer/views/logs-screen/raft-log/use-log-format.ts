/** How the engine's log is shown. */

import { byImplementation } from '#api/engine/engines.ts';
import type { EntryState } from '#api/history/entry-state.ts';
import { type LogOperation, logOperation, znodeOperations } from '#api/history/log.ts';
import { hex } from '#base/ids.ts';
import { selectEngine, selectShowsFiles } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { useFormats } from '../../shared/text/use-formats.ts';
import type { Marker } from './index-markers.tsx';

interface LogFormat {
  readonly indexIsZxid: boolean;
  readonly indexWidth: string;
  readonly operations: readonly LogOperation[];
  /** The states in the legend. */
  readonly marks: readonly Exclude<EntryState, 'void' | 'unknown'>[];
  readonly markers: readonly Marker[];
}

const formats = byImplementation<LogFormat>({
  embedded: {
    indexIsZxid: false,
    indexWidth: '5.5rem',
    operations: logOperation.exclude(['error', 'corrupt']).options,
    marks: ['applied', 'rejected', 'committed', 'uncommitted'],
    markers: ['commit', 'applied', 'persisted', 'snapshot'],
  },
  zookeeper: {
    indexIsZxid: true,
    indexWidth: '8.5rem',
    operations: ['createSession', 'closeSession', ...znodeOperations, 'error', 'corrupt'],
    marks: ['applied', 'rejected', 'uncommitted'],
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

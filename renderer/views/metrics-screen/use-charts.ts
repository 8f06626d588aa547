/** The charts that the current ensemble can provide. */
import { useMemo } from 'react';
import { selectEngine, selectPreferences } from '#renderer/store/selectors.ts';
import type { AppState } from '#renderer/store/state.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { useCan } from '../shared/capabilities/use-can.ts';
import { chartsOf, type MetricChart } from './chart-definitions.ts';

const packets: MetricChart = {
  name: 'packets',
  title: 'metrics.packets',
  help: 'metrics.packets.help',
  unit: 'perSecond',
  source: { kind: 'members', metric: 'packets', aggregation: 'sum' },
};

/** These need only `srvr`, which every server allows. */
const srvrCharts = ['unanswered', 'lag', 'term', 'entries', 'connections', 'znodes'];

/** Shown until the user chooses: load, errors, latency, and the usual causes and effects of high latency. */
const mainCharts = {
  withMntr: ['requests', 'operations', 'errors', 'writeTimes', 'fsync', 'unanswered', 'lag', 'sessions'],
  withoutMntr: ['packets', 'unanswered', 'lag', 'term', 'connections', 'znodes'],
};

export const selectLacksMntr = ({ remote }: AppState): boolean =>
  remote?.servers.some(({ state }) => state.kind === 'answered' && state.more === null) === true;

export function needsMntr({ name }: MetricChart): boolean {
  return name !== packets.name && !srvrCharts.includes(name);
}

export function useCharts(): {
  readonly available: readonly MetricChart[];
  readonly hidden: readonly string[];
} {
  const engine = useSelect(selectEngine);
  const isLocal = useCan('members');
  const main = mainCharts[useSelect(selectLacksMntr) ? 'withoutMntr' : 'withMntr'];
  const { hidden } = useSelect(selectPreferences).metrics;
  const available = useMemo(
    () =>
      isLocal
        ? chartsOf(engine)
        : [
            packets,
            ...chartsOf(engine).filter(
              ({ source }) => source.kind !== 'clients' && source.kind !== 'requests',
            ),
          ],
    [engine, isLocal],
  );
  return { available, hidden: hidden ?? available.flatMap(({ name }) => (main.includes(name) ? [] : name)) };
}

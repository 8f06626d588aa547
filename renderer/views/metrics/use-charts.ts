/** The charts that the current ensemble can provide. */
import { useMemo } from 'react';
import { selectEngine } from '../../store/selectors.ts';
import { useSelect } from '../../store/store-context.tsx';
import { useCan } from '../use-can.ts';
import { chartsOf, type MetricChart } from './chart-definitions.ts';

const packets: MetricChart = {
  name: 'packets',
  title: 'metrics.packets',
  help: 'metrics.packets.help',
  unit: 'perSecond',
  source: { kind: 'members', metric: 'packets', aggregation: 'sum' },
};

/** These need only `srvr`, which every server allows, so a remote ensemble shows them first. */
const srvrCharts = ['unanswered', 'lag', 'term', 'entries', 'connections', 'znodes'];

export function needsMntr({ name }: MetricChart): boolean {
  return name !== packets.name && !srvrCharts.includes(name);
}

export function useCharts(): readonly MetricChart[] {
  const engine = useSelect(selectEngine);
  const isLocal = useCan('members');
  return useMemo(() => {
    if (isLocal) return chartsOf(engine);
    const charts = [packets, ...chartsOf(engine).filter(({ source }) => source.kind !== 'clients')];
    return charts.sort((a, b) => Number(needsMntr(a)) - Number(needsMntr(b)));
  }, [engine, isLocal]);
}

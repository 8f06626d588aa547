/** The drill to practise next; null while the history loads. */

import { nextDrill, progressBySkill, type Recommendation } from '#api/drills/skills.ts';
import { selectNow } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { useQuery } from '../shared/commands/use-query.ts';

export function useRecommendation(): Recommendation | null {
  const drills = useQuery('drill.list', {}).query.last?.value;
  const runs = useQuery('drill.history', { drill: null }).query.last?.value;
  const nowMs = useSelect(selectNow);
  return runs === undefined || drills === undefined ? null : nextDrill(progressBySkill(runs, drills, nowMs));
}

/** Whether the drill runs on Apache ZooKeeper, and that or Java is missing. Its briefing offers the setup. */
export function useNeedsSetup(next: Pick<Recommendation, 'drill' | 'engine'> | null): boolean {
  const { query } = useQuery(
    'drill.show',
    { drill: next?.drill ?? '', engine: 'zookeeper', spoilers: false },
    { isEnabled: next?.engine === 'zookeeper' },
  );
  return next?.engine === 'zookeeper' && query.last?.value.summary.unavailable !== undefined;
}

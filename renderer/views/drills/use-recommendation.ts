/** The drill to practise next, among those of `engine` if it is given; null while the history loads. */

import type { EngineName } from '../../../cluster/api/engines.ts';
import { nextDrill, progressBySkill, type Recommendation } from '../../../cluster/api/skills.ts';
import { useQuery } from '../use-query.ts';

export function useRecommendation(engine?: EngineName): Recommendation | null {
  const drills = useQuery('drill.list', engine === undefined ? {} : { engine }).query.last?.value;
  const runs = useQuery('drill.history', { drill: null }).query.last?.value;
  return runs === undefined || drills === undefined ? null : nextDrill(progressBySkill(runs, drills));
}

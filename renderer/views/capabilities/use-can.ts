/** Whether the connected ensemble supports a feature. See `store/abilities.ts`. */
import { type Ability, selectAbilities } from '../../store/abilities.ts';
import { useSelect } from '../../store/store-context.tsx';

export function useCan(ability: Ability): boolean {
  return useSelect(selectAbilities).can.has(ability);
}

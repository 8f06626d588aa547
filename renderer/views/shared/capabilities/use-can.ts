/** Whether the connected ensemble supports a feature. See `store/abilities.ts`. */
import { type Ability, selectAbilities } from '#renderer/store/abilities.ts';
import { useSelect } from '#renderer/store/store-context.tsx';

export function useCan(ability: Ability): boolean {
  return useSelect(selectAbilities).can.has(ability);
}

/** Lists the instances on this machine and switches between them, keeping the screen and authentication. */
import type { RunningInstance } from '#api/ensemble/instances.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { Translate } from '#renderer/i18n/translate.ts';
import { availableScreens } from '#renderer/store/abilities.ts';
import { routeForOtherEnsemble } from '#renderer/store/route.ts';
import { selectRoute } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { useQuery } from '../shared/commands/use-query.ts';
import { useOperations } from '../shared/context/operations-context.tsx';

const pollIntervalMs = 5_000;

export interface LocalInstances {
  /** Includes the current instance. */
  readonly instances: readonly RunningInstance[];
  readonly others: readonly RunningInstance[];
  readonly checkedAtMs: number | null;
  readonly goTo: (instance: RunningInstance) => void;
}

const none: readonly RunningInstance[] = [];

/** Keeps the last known list while the console is disconnected. */
export function useLocalInstances(): LocalInstances {
  const { visitConsole } = useOperations();
  const route = useSelect(selectRoute);
  const { query } = useQuery('instance.list', {}, { everyMs: pollIntervalMs });
  const instances = query.last?.value ?? none;
  return {
    instances,
    checkedAtMs: query.last?.atMs ?? null,
    others: instances.filter(({ isAsked }) => !isAsked),
    goTo: ({ address }) => visitConsole(address, routeForOtherEnsemble(route, availableScreens('ensemble'))),
  };
}

/** Ensembles with the same name are distinguished by their data folders. */
export function useInstanceTitle(): (
  instance: RunningInstance,
  instances: readonly RunningInstance[],
) => string {
  const t = useTranslate();
  return ({ name, drill, dataFolder }, instances) => {
    if (drill !== null) return drillNameOfRun(t, drill);
    const sameName = instances.filter((other) => other.drill === null && other.name === name);
    const folder = dataFolder.split(/[/\\]/).at(-1) ?? dataFolder;
    return sameName.length > 1 ? t('ensembles.nameWithFolder', { name, folder }) : name;
  };
}

/** A run ID is the drill ID, or `surprise`, followed by a hyphen and a suffix. */
export function drillNameOfRun(t: Translate, run: string): string {
  const drill = run.replace(/-[^-]*$/, '');
  return drill === 'surprise' ? t('ensembles.surprise') : t('ensembles.drill', { drill });
}

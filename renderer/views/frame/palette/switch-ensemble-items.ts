/** Palette items for switching to other local or remote ensembles. */
import { Boxes, Plus, Server } from 'lucide-react';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { useConnections } from '../../clusters-screen/connections/use-connections.ts';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { useInstanceTitle, useLocalInstances } from '../use-local-instances.ts';
import type { PaletteItem } from './palette-item.ts';

export function useSwitchEnsembleItems(): readonly PaletteItem[] {
  const t = useTranslate();
  const { dispatch } = useOperations();
  const titleOf = useInstanceTitle();
  const { instances, others, goTo } = useLocalInstances();
  const connections = useConnections();
  const group = 'palette.group.ensembles';
  return [
    ...others.map((instance) => ({
      ...({ id: `ensemble ${instance.dataFolder}`, group, icon: Boxes } as const),
      label: t('ensembles.goTo', { name: titleOf(instance, instances) }),
      hint: instance.dataFolder,
      run: () => goTo(instance),
    })),
    ...connections.saved
      .filter(({ isAsked }) => !isAsked)
      .map((connection) => ({
        ...({ id: `connection ${connection.id}`, group, icon: Server } as const),
        label: t('ensembles.goTo', { name: connection.name }),
        hint: connection.servers,
        run: () => connections.goTo(connection),
      })),
    {
      id: 'connect to another ensemble',
      group,
      icon: Plus,
      label: t('connections.connect'),
      run: () => dispatch({ kind: 'frame.changed', change: { connections: { kind: 'edit', id: null } } }),
    },
  ];
}

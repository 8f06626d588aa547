/** Menu for switching between local ensembles and saved remote connections. */
import { Check, ChevronDown, CircleHelp, List, Plus, Server } from 'lucide-react';
import type { RunningInstance } from '#api/ensemble/instances.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { ConnectionsDialog } from '#renderer/store/frame.ts';
import { entryRoutes } from '#renderer/store/route.ts';
import { selectName, selectShowsFiles } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Menu, MenuHeading, MenuItem, MenuSeparator } from '#renderer/ui/menu.tsx';
import { environmentStyles } from '../clusters-screen/connections/connection-labels.ts';
import { useConnections } from '../clusters-screen/connections/use-connections.ts';
import { useOperations } from '../shared/context/operations-context.tsx';
import { CodeText } from '../shared/text/code-text.tsx';
import { useAge } from '../shared/text/use-age.ts';
import { formatShortHealth } from './health-headline.ts';
import { healthStyles } from './health-styles.ts';
import { useInstanceTitle, useLocalInstances } from './use-local-instances.ts';

export function EnsembleMenu() {
  const t = useTranslate();
  const { instances, goTo } = useLocalInstances();
  const titleOf = useInstanceTitle();
  const showsFiles = useSelect(selectShowsFiles);
  const name = useSelect(selectName) ?? t('app.name');
  return (
    <Menu
      align="start"
      trigger={
        <button
          type="button"
          title={t('ensembles.switch')}
          className="-ml-1.5 flex h-7 min-w-0 items-center gap-1 rounded-md px-1.5 font-semibold hover:bg-hover"
        >
          <span className="truncate">{name}</span>
          <span className="sr-only">: {t('ensembles.switch')}</span>
          <ChevronDown size="0.75rem" className="shrink-0 text-ink-3" aria-hidden />
        </button>
      }
    >
      <MenuHeading>{t('ensembles.running')}</MenuHeading>
      {instances.map((instance) => (
        <InstanceItem
          key={instance.dataFolder}
          instance={instance}
          title={titleOf(instance, instances)}
          onChoose={() => goTo(instance)}
        />
      ))}
      {instances.length === 0 && (
        <p className="px-2 pb-1.5 text-xs text-ink-3">
          <CodeText text={t('ensembles.noneRunning')} />
        </p>
      )}
      {!showsFiles && (
        <>
          <MenuSeparator />
          <RemoteConnections />
        </>
      )}
    </Menu>
  );
}

function RemoteConnections() {
  const t = useTranslate();
  const { dispatch, navigate } = useOperations();
  const { saved, goTo } = useConnections();
  const show = (connections: ConnectionsDialog) =>
    dispatch({ kind: 'frame.changed', change: { connections } });
  return (
    <>
      <MenuHeading>{t('connections.title')}</MenuHeading>
      {saved.map((connection) => (
        <MenuItem
          key={connection.id}
          icon={<Server size="1rem" className={environmentStyles[connection.environment].ink} aria-hidden />}
          label={connection.name}
          hint={t(environmentStyles[connection.environment].label)}
          detail={connection.servers}
          mark={connection.isAsked && <Check size="0.875rem" aria-label={t('ensembles.shown')} />}
          onSelect={() => {
            if (!connection.isAsked) goTo(connection);
          }}
        />
      ))}
      <MenuItem
        icon={<Plus size="1rem" aria-hidden />}
        label={t('connections.connect')}
        onSelect={() => show({ kind: 'edit', id: null })}
      />
      <MenuItem
        icon={<List size="1rem" aria-hidden />}
        label={t('connections.manage')}
        onSelect={() => navigate(entryRoutes.clusters)}
      />
    </>
  );
}

function InstanceItem(props: {
  readonly instance: RunningInstance;
  readonly title: string;
  readonly onChoose: () => void;
}) {
  const t = useTranslate();
  const ageOf = useAge();
  const { dataFolder, startedAtMs, isAsked, health } = props.instance;
  const style = health === null ? null : healthStyles[health.level];
  const Icon = style?.icon ?? CircleHelp;
  return (
    <MenuItem
      icon={<Icon size="1rem" className={style?.ink ?? 'text-ink-3'} aria-hidden />}
      label={props.title}
      hint={health === null ? t('ensembles.unresponsive') : formatShortHealth(t, health)}
      detail={t('ensembles.detail', { folder: dataFolder, age: ageOf(startedAtMs) })}
      mark={isAsked && <Check size="0.875rem" aria-label={t('ensembles.shown')} />}
      onSelect={() => {
        if (!isAsked) props.onChoose();
      }}
    />
  );
}

/** Hooks and properties that the parts of an incident share. */
import type { IncidentChoices, IncidentView } from '#api/outage/incidents.ts';
import { readTerminalKey } from '#renderer/bridge/console-navigation.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { IncidentTab } from '#renderer/store/route.ts';
import { selectIsLive, selectPreferences } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { type CommandHandle, useCommand } from '../shared/commands/use-command.ts';
import { useQuery } from '../shared/commands/use-query.ts';
import { useOperations } from '../shared/context/operations-context.tsx';

export interface IncidentProps {
  readonly incident: IncidentView;
}

type IncidentCommand = Extract<Parameters<typeof useCommand>[0], `incident.${string}`>;

/** Reads the incident again after the command, so that the page does not wait for its next poll. */
export function useIncidentCommand<Name extends IncidentCommand>(
  name: Name,
  id: string,
): CommandHandle<Name> & { readonly isRunning: boolean } {
  const { read } = useOperations();
  const command = useCommand(name);
  const send: typeof command.send = async (input) => {
    const result = await command.send(input);
    await read('incident.read', { id });
    return result;
  };
  return { ...command, send, isRunning: command.state.kind === 'running' };
}

/** An incident has a protection of its own, so that of this console's connection does not apply. */
export function useBlockedReason(): string | null {
  const t = useTranslate();
  const isLive = useSelect(selectIsLive);
  return useSelect(selectPreferences).readOnly ? t('blocked.readOnly') : isLive ? null : t('blocked.offline');
}

/** Undefined until the server has answered. */
export function useMayReachHosts(): boolean | undefined {
  return useQuery('incident.checkKey', { key: readTerminalKey() }).query.last?.value;
}

export const isWorking = ({ run, progress }: IncidentView): boolean =>
  run !== 'none' && progress.question === null;

export const incidentRoute = (incident: string, tab: IncidentTab = 'cause') =>
  ({ screen: 'diagnose', incident, tab }) as const;

export function useDiagnosis({ id, progress }: IncidentView, collection: string | null) {
  const revision = collection === progress.latest ? progress.revision : 0;
  return useQuery(
    'incident.diagnosis',
    { id, collection: collection ?? 'files', revision },
    { isEnabled: collection !== null },
  ).query;
}

export function useDecision(incident: IncidentView) {
  const { id, choices } = incident;
  const { state, send, isRunning } = useIncidentCommand('incident.decide', id);
  return {
    state,
    isBusy: isRunning || incident.run === 'elsewhere' || isWorking(incident),
    decide: (changes: IncidentChoices, confirm: string | null = null) =>
      void send({ id, key: readTerminalKey(), choices: { ...choices, ...changes }, confirm }),
  };
}

export function useComparison({ id, progress }: IncidentView, collection: string | null) {
  const revision = collection === progress.latest ? progress.revision : 0;
  return useQuery(
    'incident.compare',
    { id, collection: collection ?? 'files', revision },
    { isEnabled: progress.hasDataFiles },
  ).query;
}

/** The live view of the incident's cluster, if this is its console and its state is known. */
export function useOwnCluster({ connectionId }: IncidentView) {
  return useSelect((state) => {
    const { remote } = state;
    return remote !== null &&
      selectIsLive(state) &&
      remote.connection.id === connectionId &&
      remote.health.level !== 'unknown'
      ? remote
      : null;
  });
}

/** Offers "Diagnose this outage" for a local ZooKeeper ensemble, except in an unassisted drill or a rehearsal. */
import { localSources } from '#api/outage/local-sources.ts';
import { selectEnsemble } from '#renderer/store/selectors.ts';
import type { AppState } from '#renderer/store/state.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { DiagnoseEnsemble } from './servers/diagnose-ensemble.tsx';

export function selectOffersIncident(state: AppState): boolean {
  const ensemble = selectEnsemble(state);
  const purpose = state.run.facts?.purpose;
  const isAllowed =
    purpose === 'drill' ? Boolean(state.drill?.alert) && !state.drill?.isPlannedWork : purpose === 'ensemble';
  return isAllowed && ensemble !== null && !ensemble.unassisted && localSources(ensemble).length > 0;
}

/** A drill has an outage from its alert on, even if the ensemble looks healthy. */
export function selectHasOutageToDiagnose(state: AppState): boolean {
  const hasOutage = state.run.facts?.purpose === 'drill' || selectEnsemble(state)?.health.level !== 'healthy';
  return hasOutage && selectOffersIncident(state);
}

export function IncidentOffer({ isCompact = false }: { readonly isCompact?: boolean }) {
  const ensemble = useSelect(selectEnsemble);
  return ensemble !== null && <DiagnoseEnsemble sources={localSources(ensemble)} isCompact={isCompact} />;
}

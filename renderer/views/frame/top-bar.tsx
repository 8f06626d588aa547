/** The top bar: ensemble switcher, health, active faults, recovery mode and console controls. */

import { Flag, Lock, LockOpen, Search } from 'lucide-react';
import { lazy, Suspense } from 'react';
import { defaultEngine } from '#api/engine/engines.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { LabelKey } from '#renderer/i18n/translate.ts';
import { selectQuery } from '#renderer/store/queries.ts';
import {
  selectEnsemble,
  selectIsAutopilotOn,
  selectIsPractice,
  selectPreferences,
  selectShowsFiles,
} from '#renderer/store/selectors.ts';
import { shortcutKeys } from '#renderer/store/shortcuts.ts';
import type { AppState } from '#renderer/store/state.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { Hint } from '#renderer/ui/hint.tsx';
import { KeyCaps } from '#renderer/ui/key-caps.tsx';
import { Tooltip } from '#renderer/ui/tooltip.tsx';
import { DrillClock } from '../drills-screen/drill-clock.tsx';
import { useCan } from '../shared/capabilities/use-can.ts';
import { useOperations } from '../shared/context/operations-context.tsx';
import { TopBarStep } from '../shared/next-step/top-bar-step.tsx';
import { useShortcut } from '../shared/shortcuts/use-shortcut.ts';
import { TextWithTerms } from '../shared/text/term.tsx';
import { AppearanceMenu } from './appearance-menu.tsx';
import { ConnectionState } from './connection-state.tsx';
import { EnsembleBadge } from './ensemble-badge.tsx';
import { EnsembleMenu } from './ensemble-menu.tsx';
import { FaultsChip } from './faults-chip.tsx';
import { HealthSummary } from './health-summary.tsx';
import { RecoveryMode } from './recovery-mode.tsx';
import { drillNameOfRun, useLocalInstances } from './use-local-instances.ts';

// Loaded lazily because only remote connections use them.
const RemoteHealthSummary = lazy(async () => ({
  default: (await import('../clusters-screen/connections/remote-health-summary.tsx')).RemoteHealthSummary,
}));
const ProtectionMenu = lazy(async () => ({
  default: (await import('../clusters-screen/connections/protection-menu.tsx')).ProtectionMenu,
}));
const ClusterAlerts = lazy(async () => ({
  default: (await import('../clusters-screen/cluster-alerts.tsx')).ClusterAlerts,
}));
const CopiesStatus = lazy(async () => ({
  default: (await import('../recovery-screen/copies/copies-status.tsx')).CopiesStatus,
}));

export function TopBar() {
  const isLocal = useCan('members');
  const { readOnly } = useSelect(selectPreferences);
  const ensemble = useSelect(selectEnsemble);
  const showsFiles = useSelect(selectShowsFiles);
  const otherSubject = useSelect(selectOtherSubject);
  const showsRecoveryMode = useSelect(selectShowsRecoveryMode);
  return (
    <header className="@container shrink-0 border-b border-line bg-surface">
      <div className="flex h-11 items-center gap-2 pr-2 pl-3.5">
        <img src="./icon.svg" alt="" className="size-5 shrink-0" />
        <h1 className="flex min-w-12 shrink items-baseline gap-2 whitespace-nowrap">
          <EnsembleMenu />
          {ensemble !== null && otherSubject === null && (
            <span
              className={classNames(
                'font-mono text-xs text-ink-3',
                ensemble.engine === defaultEngine ? '@max-6xl:hidden' : '@max-4xl:hidden',
              )}
            >
              <TextWithTerms text={ensemble.engine} /> {ensemble.engineVersion}
            </span>
          )}
        </h1>
        {otherSubject === null && <EnsembleBadge />}
        <span className="h-5 w-px shrink-0 bg-line" aria-hidden />
        {isLocal || otherSubject !== null ? (
          <LocalStatus otherSubject={otherSubject} />
        ) : (
          <Suspense fallback={null}>{showsFiles ? <CopiesStatus /> : <RemoteHealthSummary />}</Suspense>
        )}
        <Suspense fallback={null}>
          <ClusterAlerts includesCurrent={otherSubject !== null} />
        </Suspense>
        <RunningDrillLink />
        <div className="ml-auto flex shrink-0 items-center gap-1">
          {isLocal && otherSubject === null && !ensemble?.unassisted && showsRecoveryMode && (
            <Suspense>
              <RecoveryMode />
            </Suspense>
          )}
          <PaletteButton />
          {/* Read-only mode also applies to remote connections, so it must be possible to turn it off. */}
          {(isLocal || readOnly) && <AccessSwitch />}
          {!isLocal && !showsFiles && otherSubject === null && (
            <Suspense fallback={null}>
              <ProtectionMenu />
            </Suspense>
          )}
          <ConnectionState />
          <AppearanceMenu />
        </div>
      </div>
    </header>
  );
}

/**
 * The local ensemble's Overview has its own switch, and manual recovery is the default. The top bar then shows
 * the mode only where it matters.
 */
function selectShowsRecoveryMode(state: AppState): boolean {
  const { screen } = state.route;
  if (!selectIsPractice(state) || screen === 'recovery') return true;
  return (
    selectIsAutopilotOn(state) &&
    (screen !== 'overview' || Boolean(selectEnsemble(state)?.autopilot.needsPerson.length))
  );
}

/**
 * Names the subject of a screen that describes another ensemble. The status of this one is then hidden, because it
 * would be read as the other's. Opening the health details or the tour shows it again.
 */
function selectOtherSubject({ route, run, frame, remote, queries }: AppState): LabelKey | null {
  const id = route.screen === 'diagnose' ? route.incident : undefined;
  const incident = id === undefined ? undefined : selectQuery(queries, 'incident.read', { id }).last?.value;
  if (incident !== undefined) {
    if (remote !== null) return incident.connectionId === remote.connection.id ? null : 'purpose.incident';
    if (incident.dataFolder === run.facts?.dataFolder) return null;
  }
  if (run.facts?.purpose !== 'ensemble' || frame.health || frame.tour !== null) return null;
  if (route.screen === 'clusters') return 'connections.manage';
  if (route.screen === 'diagnose') return 'purpose.diagnosis';
  return route.screen === 'drills' && 'run' in route && route.run !== null ? 'purpose.debrief' : null;
}

function LocalStatus({ otherSubject }: { readonly otherSubject: LabelKey | null }) {
  const isPractice = useSelect(selectIsPractice);
  return (
    <>
      {otherSubject === null ? (
        <>
          <LiveBadge />
          <HealthSummary />
          <FaultsChip />
          {isPractice && <TopBarStep />}
        </>
      ) : (
        <OtherSubject label={otherSubject} />
      )}
      <Suspense>
        <DrillClock />
      </Suspense>
    </>
  );
}

function OtherSubject({ label }: { readonly label: LabelKey }) {
  const t = useTranslate();
  const { dispatch } = useOperations();
  useShortcut('everywhere.health', () => dispatch({ kind: 'frame.changed', change: { health: true } }));
  return <p className="truncate px-1 font-medium text-ink-2">{t(label)}</p>;
}

/** During replay, indicates that the top bar still shows and controls the live ensemble. */
function LiveBadge() {
  const t = useTranslate();
  const isPast = useSelect(({ route }) => 'at' in route && route.at !== undefined);
  if (!isPast) return null;
  return (
    <Hint
      text={t('replay.nowHelp')}
      className="flex h-5 shrink-0 items-center rounded bg-accent px-1.5 text-xs font-semibold text-on-accent"
    >
      {t('replay.now')}
    </Hint>
  );
}

function PaletteButton() {
  const t = useTranslate();
  const { dispatch } = useOperations();
  const { shortcuts } = useSelect(selectPreferences);
  return (
    <button
      type="button"
      data-tour="palette"
      aria-label={t('shortcuts.palette')}
      title={t('shortcuts.palette')}
      onClick={() => dispatch({ kind: 'frame.changed', change: { palette: true } })}
      className="flex h-7 shrink-0 items-center gap-1.5 rounded-md px-1.5 text-ink-2 hover:bg-hover hover:text-ink"
    >
      <Search size="1rem" aria-hidden />
      <span aria-hidden className="@max-6xl:hidden">
        <KeyCaps keys={shortcutKeys('everywhere.palette', shortcuts)} />
      </span>
    </button>
  );
}

/** Top-bar toggle for read-only mode, which the server enforces. */
function AccessSwitch() {
  const t = useTranslate();
  const { setPreferences } = useOperations();
  const { readOnly } = useSelect(selectPreferences);
  const toggle = () => setPreferences({ readOnly: !readOnly });
  useShortcut('everywhere.readOnly', toggle);
  const Icon = readOnly ? Lock : LockOpen;
  return (
    <Tooltip text={readOnly ? t('access.readOnlyHelp') : t('access.fullHelp')}>
      <button
        type="button"
        role="switch"
        aria-checked={readOnly}
        aria-label={t('access.readOnly')}
        onClick={toggle}
        className={classNames(
          'flex h-7 shrink-0 items-center gap-1.5 rounded-md px-1.5 text-xs font-semibold whitespace-nowrap',
          readOnly
            ? 'bg-ink px-2 text-canvas hover:brightness-125'
            : 'text-ink-2 hover:bg-hover hover:text-ink',
        )}
      >
        <Icon size="1rem" aria-hidden />
        {readOnly && <span>{t('access.readOnly')}</span>}
      </button>
    </Tooltip>
  );
}

/** Top-bar link to a drill that runs in another instance, such as one started from the CLI. */
function RunningDrillLink() {
  const t = useTranslate();
  const { others, goTo } = useLocalInstances();
  // Hidden if this console already shows a drill.
  const showsDrill = useSelect(
    (state) =>
      state.run.facts?.purpose === 'drill' || (state.drill !== null && state.drill.phase !== 'finished'),
  );
  const running = others.find(({ drill }) => drill !== null);
  if (showsDrill || running?.drill === undefined || running.drill === null) return null;
  return (
    <Button
      icon={<Flag size="0.875rem" aria-hidden />}
      className="shrink-0 border-accent"
      onClick={() => goTo(running)}
    >
      {t('ensembles.drillRunning', { name: drillNameOfRun(t, running.drill) })}
    </Button>
  );
}

/** The top bar: ensemble switcher, health, active faults, recovery mode and console controls. */

import { Search } from 'lucide-react';
import { lazy, Suspense } from 'react';
import { defaultEngine } from '../../../cluster/api/engines.ts';
import { useTranslate } from '../../i18n/language-context.tsx';
import { selectEnsemble, selectPreferences } from '../../store/selectors.ts';
import { shortcutKeys } from '../../store/shortcuts.ts';
import { useSelect } from '../../store/store-context.tsx';
import { classNames } from '../../ui/class-names.ts';
import { Hint } from '../../ui/hint.tsx';
import { KeyCaps } from '../../ui/key-caps.tsx';
import { DrillClock } from '../drills/drill-clock.tsx';
import { useOperations } from '../operations-context.tsx';
import { useCan } from '../use-can.ts';
import { AccessSwitch } from './access-switch.tsx';
import { AppearanceMenu } from './appearance-menu.tsx';
import { ConnectionState } from './connection-state.tsx';
import { EnsembleBadge } from './ensemble-badge.tsx';
import { EnsembleMenu } from './ensemble-menu.tsx';
import { FaultsChip } from './faults-chip.tsx';
import { HealthSummary } from './health-summary.tsx';
import { RecoveryMode } from './recovery-mode.tsx';
import { RunningDrillLink } from './running-drill-link.tsx';

// Loaded lazily because only remote connections use them.
const RemoteHealthSummary = lazy(async () => ({
  default: (await import('../connections/remote-health-summary.tsx')).RemoteHealthSummary,
}));
const ProtectionMenu = lazy(async () => ({
  default: (await import('../connections/protection-menu.tsx')).ProtectionMenu,
}));

export function TopBar() {
  const isLocal = useCan('members');
  const { readOnly } = useSelect(selectPreferences);
  const ensemble = useSelect(selectEnsemble);
  return (
    <header className="@container shrink-0 border-b border-line bg-surface">
      <div className="flex h-11 items-center gap-2 pr-2 pl-3.5">
        <img src="./icon.svg" alt="" className="size-5 shrink-0" />
        <h1 className="flex min-w-12 shrink items-baseline gap-2 whitespace-nowrap">
          <EnsembleMenu />
          {ensemble !== null && (
            <span
              className={classNames(
                'font-mono text-xs text-ink-3',
                ensemble.engine === defaultEngine ? '@max-6xl:hidden' : '@max-4xl:hidden',
              )}
            >
              {ensemble.engine} {ensemble.engineVersion}
            </span>
          )}
        </h1>
        <EnsembleBadge />
        <span className="h-5 w-px shrink-0 bg-line" aria-hidden />
        {isLocal ? (
          <LocalStatus />
        ) : (
          <Suspense fallback={null}>
            <RemoteHealthSummary />
          </Suspense>
        )}
        <RunningDrillLink />
        <div className="ml-auto flex shrink-0 items-center gap-1">
          {isLocal && !ensemble?.unassisted && <RecoveryMode />}
          <PaletteButton />
          {/* Read-only mode also applies to remote connections, so it must be possible to turn it off. */}
          {(isLocal || readOnly) && <AccessSwitch />}
          {!isLocal && (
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

function LocalStatus() {
  return (
    <>
      <LiveBadge />
      <HealthSummary />
      <FaultsChip />
      <DrillClock />
    </>
  );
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

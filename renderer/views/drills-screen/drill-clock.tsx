/** Top-bar drill indicator: the timer in a drill's console, or a link to it in the console that started it. */
import { Flag, Hourglass, ShieldCheck, Timer } from 'lucide-react';
import type { DrillRunView } from '#api/drills/drills.ts';
import { stopwatch } from '#renderer/format/time.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { entryRoutes } from '#renderer/store/route.ts';
import { selectIsLive } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { drillNameOfRun } from '../frame/use-local-instances.ts';
import { useOperations } from '../shared/context/operations-context.tsx';
import { phaseLabels } from './panel/phase-labels.ts';
import { selectLaunchedRun, selectOwnRun } from './run-selectors.ts';

export function DrillClock() {
  const ownRun = useSelect(selectOwnRun);
  const launchedRun = useSelect(selectLaunchedRun);
  if (ownRun !== null) return <TimerButton run={ownRun} />;
  return launchedRun === null || launchedRun.checked !== undefined ? null : (
    <ContinueButton run={launchedRun} />
  );
}

function TimerButton({ run }: { readonly run: DrillRunView }) {
  const t = useTranslate();
  const { dispatch } = useOperations();
  const drillOpen = useSelect((state) => state.frame.drillOpen);
  const live = useSelect(selectIsLive);
  const isStabilizing = run.holdLeftMs !== null;
  const Icon = run.elapsedMs === null ? Hourglass : isStabilizing ? ShieldCheck : Timer;
  const time = stopwatch(run.elapsedMs ?? 0);
  const limit = stopwatch(run.limitMs);
  const phase = t(run.nextStep?.kind === 'begin' ? 'tutorial.waiting' : phaseLabels[run.phase]);
  return (
    <button
      type="button"
      aria-expanded={drillOpen}
      aria-label={t('drillPanel.clock', { name: drillNameOfRun(t, run.run), phase, time })}
      onClick={() => dispatch({ kind: 'frame.changed', change: { drillOpen: !drillOpen } })}
      className={classNames(
        'flex h-7 shrink-0 items-center gap-2 rounded-md border px-2.5 whitespace-nowrap',
        isStabilizing ? 'border-ok bg-ok-soft text-ok' : 'border-accent bg-accent-soft text-ink',
        !live && 'opacity-55',
      )}
    >
      <Icon size="0.9375rem" aria-hidden />
      <span className="text-md font-semibold">{time}</span>
      {!run.isSelfPaced && (
        <span
          className="hidden text-xs min-[60rem]:inline"
          title={t('drillPanel.limitHelp', { time: limit })}
        >
          {t('drillPanel.limit', { time: limit })}
        </span>
      )}
      <span className="hidden text-xs font-medium min-[72rem]:inline">{phase}</span>
    </button>
  );
}

function ContinueButton({ run }: { readonly run: DrillRunView }) {
  const t = useTranslate();
  const { visitConsole } = useOperations();
  return (
    <Button
      icon={<Flag size="0.875rem" aria-hidden />}
      className="border-accent"
      onClick={() => run.console !== null && visitConsole(run.console, entryRoutes.overview)}
    >
      {run.isConcealed ? t('surprise.continue') : t('drillPanel.continue', { drill: run.drill })}
      {run.elapsedMs !== null && <span className="text-ink-2">{stopwatch(run.elapsedMs)}</span>}
    </Button>
  );
}

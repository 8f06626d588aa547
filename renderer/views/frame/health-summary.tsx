/** Top-bar health summary, with a popover that lists the findings. */

import { ChevronDown } from 'lucide-react';
import { isEnsembleServing } from '#api/findings/findings.ts';
import type { Health } from '#api/findings/health.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import {
  selectAreClientsFailing,
  selectEnsemble,
  selectIsLive,
  selectIsPractice,
  selectIsUnassisted,
  selectName,
  selectNow,
} from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { Popover } from '#renderer/ui/popover.tsx';
import { selectFailures } from '../shared/commands/use-failures.ts';
import { useOperations } from '../shared/context/operations-context.tsx';
import { useShortcut } from '../shared/shortcuts/use-shortcut.ts';
import { useAge } from '../shared/text/use-age.ts';
import { ClusterName } from './cluster-name.tsx';
import { formatHealthSummary, formatShortHealth } from './health-headline.ts';
import { HealthReasons } from './health-reasons.tsx';
import { healthStyles } from './health-styles.ts';

export function HealthSummary() {
  const t = useTranslate();
  const health = useSelect((state) => selectEnsemble(state)?.health ?? null);
  const areClientsFailing = useSelect(selectAreClientsFailing);
  if (health === null) return <p className="truncate text-ink-3">{t('health.unknown')}</p>;
  // Without a quorum, the headline already implies that clients fail.
  const clientsHeadline =
    areClientsFailing && isEnsembleServing({ health })
      ? t('health.clientsFailing', { working: health.working, total: health.total })
      : null;
  return (
    <div data-tour="health" className="flex min-w-0 items-center">
      <HealthPopover health={health} clientsHeadline={clientsHeadline} />
      <span className="sr-only" role="status">
        {clientsHeadline ?? formatShortHealth(t, health)}
      </span>
    </div>
  );
}

function HealthPopover({
  health,
  clientsHeadline,
}: {
  readonly health: Health;
  readonly clientsHeadline: string | null;
}) {
  const t = useTranslate();
  const { dispatch } = useOperations();
  const ageOf = useAge();
  const nowMs = useSelect(selectNow);
  const name = useSelect(selectName);
  const isPractice = useSelect(selectIsPractice);
  const live = useSelect(selectIsLive);
  // Selected only while disconnected, to avoid a render on every report.
  const seenAtMs = useSelect((state) => (selectIsLive(state) ? 0 : state.ensemble.seenAtMs));
  const open = useSelect((state) => state.frame.health);
  const toggle = (next: boolean) => dispatch({ kind: 'frame.changed', change: { health: next } });
  useShortcut('everywhere.health', () => toggle(!open));
  // Healthy members are no reason for green beside a loss, or while a client is without service.
  const hasLoss = useSelect((state) =>
    selectFailures(state).some(
      ({ account }) => account.hasUndismissedLoss || account.clients.some(({ isWaiting }) => isWaiting),
    ),
  );
  const { icon: Icon, colors: levelColors } =
    healthStyles[clientsHeadline === null ? health.level : 'degraded'];
  const colors = hasLoss && health.level === 'healthy' ? 'bg-sunken text-ink-2' : levelColors;
  // The account dates a stop by the last write, which is earlier than the change of the health.
  const stoppedAtMs = useSelect((state) => selectFailures(state).at(-1)?.account.summary.opening.stoppedAtMs);
  const count = useSelect(selectIsUnassisted) ? 0 : health.reasons.length;
  return (
    <Popover
      label={t('health.reasons')}
      size="wide"
      open={open}
      onOpenChange={toggle}
      trigger={
        <button
          type="button"
          className={classNames(
            'flex h-7 min-w-0 items-center gap-1.5 rounded-md px-2 font-medium hover:brightness-97',
            live ? colors : 'bg-sunken bg-hatched text-ink-2',
          )}
        >
          <Icon size="1rem" className="shrink-0" aria-hidden />
          <span className="truncate">
            <span className="@max-4xl:hidden">
              {clientsHeadline ??
                formatHealthSummary(
                  t,
                  { ...health, sinceMs: stoppedAtMs ?? health.sinceMs },
                  live ? nowMs : seenAtMs,
                )}
            </span>
            <span className="@4xl:hidden">{clientsHeadline ?? formatShortHealth(t, health)}</span>
          </span>
          {!live && (
            <span className="font-normal whitespace-nowrap @max-3xl:hidden">
              {t('health.asOf', { age: ageOf(seenAtMs) })}
            </span>
          )}
          {live && count > 0 && (
            <span className="rounded-full bg-surface px-1.5 text-2xs leading-4 font-semibold">{count}</span>
          )}
          {!isPractice && <ClusterName name={name} />}
          <ChevronDown size="0.875rem" className="shrink-0" aria-hidden />
        </button>
      }
    >
      <HealthReasons />
    </Popover>
  );
}

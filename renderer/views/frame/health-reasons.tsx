/** Lists health findings with their duration, recommended action and related links. */

import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import { remedyBesideStep } from '#api/findings/advice.ts';
import { findingImpact, membersOf, reasonKey, runbookPageOf } from '#api/findings/findings.ts';
import type { Finding } from '#api/findings/health.ts';
import type { NextStep } from '#api/recovery/next-step.ts';
import { stopwatch } from '#renderer/format/time.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { routeHash } from '#renderer/store/route.ts';
import {
  selectAreClientsFailing,
  selectEnsemble,
  selectIsUnassisted,
  selectNow,
} from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { useOperations } from '../shared/context/operations-context.tsx';
import { FindingActionButton } from '../shared/findings/finding-action-button.tsx';
import { NextStepView } from '../shared/next-step/next-step-view.tsx';
import { useNextStep } from '../shared/next-step/use-next-step.ts';
import { ServerText } from '../shared/text/server-text.tsx';
import { useFindingTitle } from '../shared/text/use-engine-text.ts';
import { FindingItem } from './finding-item.tsx';

export function HealthReasons() {
  const t = useTranslate();
  const nowMs = useSelect(selectNow);
  const isUnassisted = useSelect(selectIsUnassisted);
  const ensemble = useSelect(selectEnsemble);
  const areClientsFailing = useSelect(selectAreClientsFailing);
  const step = useNextStep();
  if (ensemble === null) return null;
  const { health } = ensemble;
  return (
    <>
      <div className="flex items-baseline justify-between gap-4 px-1 pb-2 text-xs text-ink-3">
        <span>{t('health.since', { span: stopwatch(nowMs - health.sinceMs) })}</span>
        <span>
          {t('health.tolerance')}{' '}
          <span className="text-sm font-semibold text-ink">{Math.max(0, health.tolerance)}</span>
        </span>
      </div>
      {areClientsFailing && (
        <p className="px-1 pb-2 font-medium text-warn">{t('health.clientsFailingDetail')}</p>
      )}
      {step !== null && (
        <div className="px-1 pb-2">
          <NextStepView step={step} />
        </div>
      )}
      {isUnassisted || health.reasons.length === 0 ? (
        step === null &&
        !(areClientsFailing && !isUnassisted) && (
          <p className="px-1 pb-1">{t(isUnassisted ? 'health.withheld' : 'health.noReasons')}</p>
        )
      ) : (
        <ul className="flex flex-col">
          {health.reasons.map((reason) => (
            <Reason key={reasonKey(reason)} reason={reason} ensemble={ensemble} step={step} />
          ))}
        </ul>
      )}
    </>
  );
}

function Reason({
  reason,
  ensemble,
  step,
}: {
  readonly reason: Finding;
  readonly ensemble: EnsembleView;
  readonly step: NextStep | null;
}) {
  const t = useTranslate();
  const titleOf = useFindingTitle();
  const { dispatch } = useOperations();
  const { advice, actions } = remedyBesideStep(reason, ensemble, step);
  const close = () => dispatch({ kind: 'frame.changed', change: { health: false } });
  return (
    <FindingItem
      impact={findingImpact(reason)}
      title={titleOf(reason)}
      sinceMs={reason.sinceMs}
      page={runbookPageOf(reason, ensemble.engine)}
      actions={
        <>
          {actions.map((action) => (
            <FindingActionButton key={JSON.stringify(action)} action={action} onLeave={close} />
          ))}
          {membersOf(reason).map((member) => (
            <a
              key={member}
              href={routeHash({ screen: 'overview', member })}
              onClick={close}
              className="text-accent underline underline-offset-2"
            >
              {t('common.member', { id: member })}
            </a>
          ))}
        </>
      }
    >
      {'lastOutput' in reason && reason.lastOutput !== null && (
        <p className="text-xs break-words text-ink-3">
          <ServerText text={reason.lastOutput} />
        </p>
      )}
      <p className="text-ink-2">
        <ServerText text={advice} />
      </p>
    </FindingItem>
  );
}

/** Lists health findings with their duration, recommended action and related links. */
import type { Finding, Health } from '../../../cluster/api/health.ts';
import { membersOf, reasonKey } from '../../../cluster/api/health.ts';
import { findingImpact, runbookPageOf } from '../../../cluster/api/runbook.ts';
import { stopwatch } from '../../format/time.ts';
import { useTranslate } from '../../i18n/language-context.tsx';
import { entryRoutes, type Route, routeHash } from '../../store/route.ts';
import { selectIsUnassisted, selectNow } from '../../store/selectors.ts';
import { useSelect } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { capabilityFor } from '../operation-capabilities.ts';
import { useOperations } from '../operations-context.tsx';
import { ServerText } from '../server-text.tsx';
import { useUnavailableReason } from '../use-capability.ts';
import { useOperate } from '../use-operate.ts';
import { FindingItem } from './finding-item.tsx';
import { formatHealthReason, reasonRoute } from './health-text.ts';
import { memberOperationKeys } from './operation-titles.ts';
import { recommendActionFor } from './recommended-action.ts';
import { screenLabels } from './screen-labels.ts';

export function HealthReasons({ health }: { readonly health: Health }) {
  const t = useTranslate();
  const nowMs = useSelect(selectNow);
  const isUnassisted = useSelect(selectIsUnassisted);
  return (
    <>
      <div className="flex items-baseline justify-between gap-4 px-1 pb-2 text-xs text-ink-3">
        <span>{t('health.since', { span: stopwatch(nowMs - health.sinceMs) })}</span>
        <span>
          {t('health.tolerance')}{' '}
          <span className="text-sm font-semibold text-ink">{Math.max(0, health.tolerance)}</span>
        </span>
      </div>
      {isUnassisted || health.reasons.length === 0 ? (
        <p className="px-1 pb-1">{t(isUnassisted ? 'health.withheld' : 'health.noReasons')}</p>
      ) : (
        <ul className="flex flex-col">
          {health.reasons.map((reason) => (
            <Reason key={reasonKey(reason)} reason={reason} health={health} />
          ))}
        </ul>
      )}
    </>
  );
}

function Reason({ reason, health }: { readonly reason: Finding; readonly health: Health }) {
  const t = useTranslate();
  const operate = useOperate();
  const { dispatch } = useOperations();
  const { advice, ...action } = recommendActionFor(reason, health);
  // What the engine cannot do with one command is done by hand on the Recovery screen.
  const isManual = useUnavailableReason(capabilityFor(action.operation?.operation)) !== null;
  const operation = isManual ? null : action.operation;
  const route = isManual
    ? { ...entryRoutes.recovery, member: action.operation?.member ?? null }
    : action.route;
  const close = () => dispatch({ kind: 'frame.changed', change: { health: false } });
  return (
    <FindingItem
      impact={findingImpact(reason)}
      title={formatHealthReason(t, reason)}
      sinceMs={reason.sinceMs}
      page={runbookPageOf(reason)}
      actions={
        <>
          {operation !== null && (
            <Button
              changes
              onClick={() => {
                close();
                operate(operation.operation, operation.member);
              }}
            >
              {t(memberOperationKeys[operation.operation], { member: operation.member })}
            </Button>
          )}
          {relatedRoutes(reason, route).map((target) => (
            <a
              key={routeHash(target)}
              href={routeHash(target)}
              onClick={close}
              className="text-accent underline underline-offset-2"
            >
              {target.screen === 'overview' && target.member !== null
                ? t('common.member', { id: target.member })
                : t(screenLabels[target.screen])}
            </a>
          ))}
        </>
      }
    >
      {'words' in reason && reason.words !== null && (
        <p className="text-xs break-words text-ink-3">
          <ServerText text={reason.words} />
        </p>
      )}
      <p className="text-ink-2">{t(advice)}</p>
    </FindingItem>
  );
}

/** Deduplicated links to the finding's subject, the affected members and the follow-up screen. */
function relatedRoutes(reason: Finding, route: Route | null): readonly Route[] {
  const members = membersOf(reason).map((member): Route => ({ screen: 'overview', member }));
  const targets = [reasonRoute(reason), ...members, ...(route === null ? [] : [route])];
  return targets.filter(
    (target, index) =>
      !(target.screen === 'overview' && target.member === null) &&
      targets.findIndex((other) => routeHash(other) === routeHash(target)) === index,
  );
}

/** The popover of the recovery mode: its switch and the problems that need an operator. */
import { BookOpen } from 'lucide-react';
import type { AutopilotView } from '#api/ensemble/autopilot.ts';
import { pageNames } from '#api/runbook/runbook.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { entryRoutes, routeHash } from '#renderer/store/route.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { useCommand } from '../shared/commands/use-command.ts';
import { useOperations } from '../shared/context/operations-context.tsx';
import { PageTitle } from '../shared/runbook/page-title.tsx';
import { FailureText } from '../shared/text/failure-text.tsx';
import { ServerText } from '../shared/text/server-text.tsx';
import { useAge } from '../shared/text/use-age.ts';
import { useFindingTitle } from '../shared/text/use-engine-text.ts';

import { ModeSwitch } from './mode-switch.tsx';

export function RecoveryModeDetails({
  autopilot,
  isOn,
}: {
  readonly autopilot: AutopilotView;
  readonly isOn: boolean;
}) {
  const t = useTranslate();
  return (
    <>
      <Mode isOn={isOn} />
      <OperatorTasks autopilot={autopilot} isOn={isOn} />
      <a
        href={routeHash({ ...entryRoutes.settings, section: 'recovery' })}
        className="mt-2 inline-block text-accent underline underline-offset-2"
      >
        {t('mode.policies')}
      </a>
    </>
  );
}

function Mode({ isOn }: { readonly isOn: boolean }) {
  const t = useTranslate();
  const setting = useCommand('autopilot.set');
  const isDrill = useSelect((state) => state.run.facts?.purpose === 'drill');
  return (
    <div className="flex flex-col gap-2">
      <ModeSwitch setting={setting} />
      <p className="text-ink-2">{isOn ? t('mode.autopilotMeans') : t('mode.manualHelp')}</p>
      {isDrill && <p className="text-warn">{t('mode.drillWarning')}</p>}
      {setting.state.kind === 'failed' && (
        <div role="alert" className="text-bad">
          <FailureText failure={setting.state.failure} />
        </div>
      )}
    </div>
  );
}

function OperatorTasks({ autopilot, isOn }: { readonly autopilot: AutopilotView; readonly isOn: boolean }) {
  const titleOf = useFindingTitle();
  const t = useTranslate();
  const ageOf = useAge();
  const { dispatch } = useOperations();
  if (!isOn) return null;
  const { needsPerson } = autopilot;
  if (needsPerson.length === 0) return <p className="mt-2 text-ink-2">{t('mode.noActionNeeded')}</p>;
  return (
    <>
      <h3 className="mt-3 font-medium">{t('mode.needsOperator', { count: needsPerson.length })}</h3>
      <ul className="mt-1 flex flex-col gap-1.5">
        {needsPerson.map(({ page, member, what, finding, sinceMs }) => {
          const runbookPage = pageNames.find((name) => name === page);
          return (
            <li key={`${page} ${member}`} className="flex items-baseline justify-between gap-3">
              {finding === undefined ? (
                <span>
                  {runbookPage !== undefined && <PageTitle page={runbookPage} />}{' '}
                  <span className="text-xs text-ink-3">
                    <ServerText text={what} />
                  </span>
                </span>
              ) : (
                <span>{titleOf(finding)}</span>
              )}
              <span className="flex shrink-0 items-center gap-2 text-xs text-ink-3">
                {ageOf(sinceMs)}
                {runbookPage !== undefined && (
                  <button
                    type="button"
                    onClick={() => dispatch({ kind: 'frame.changed', change: { runbook: runbookPage } })}
                    className="inline-flex items-center gap-1 text-accent underline underline-offset-2"
                  >
                    <BookOpen size="0.75rem" aria-hidden />
                    {t('health.explain')}
                  </button>
                )}
              </span>
            </li>
          );
        })}
      </ul>
    </>
  );
}

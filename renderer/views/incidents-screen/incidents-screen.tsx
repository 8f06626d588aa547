/** The Incidents screen: the list with a form for a new one, or one incident. */
import { diagnosisReportErrors } from '#i18n/messages/diagnosis-report.en.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { entryRoutes } from '#renderer/store/route.ts';
import { selectIsUnassisted } from '#renderer/store/selectors.ts';
import type { AppState } from '#renderer/store/state.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { BlockedProvider } from '#renderer/ui/blocked.tsx';
import { Message } from '#renderer/ui/message.tsx';
import { selectLaunchedRun } from '../drills-screen/run-selectors.ts';
import { IncidentPage } from './incident-page.tsx';
import { StartPage } from './start-page.tsx';
import { useBlockedReason } from './use-incident.ts';

const selectIsBlocked = (state: AppState) =>
  selectIsUnassisted(state) || selectLaunchedRun(state)?.unassisted === true;

export function IncidentsScreen() {
  const t = useTranslate();
  const localize = useLocalize();
  const route = useSelect((state) =>
    state.route.screen === 'diagnose' ? state.route : entryRoutes.diagnose,
  );
  const blockedReason = useBlockedReason();
  const isRehearsal = useSelect((state) => state.run.facts?.purpose === 'rehearsal');
  const { what, todo } = diagnosisReportErrors.unassisted();
  if (useSelect(selectIsBlocked))
    return <Message kind="empty" title={localize(what)} detail={localize(todo)} />;
  if (isRehearsal) return <Message kind="empty" title={t('incident.notInRehearsal')} />;
  return (
    <BlockedProvider reason={blockedReason}>
      {route.incident === undefined ? (
        <StartPage />
      ) : (
        <IncidentPage key={route.incident} id={route.incident} tab={route.tab ?? 'cause'} />
      )}
    </BlockedProvider>
  );
}

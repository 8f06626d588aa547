/** The Faults screen: Inject, Links, Schedule and History, beside the active faults. */

import type { FaultRequest } from '#api/faults/faults.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { entryRoutes, type FaultsPart, routeHash } from '#renderer/store/route.ts';
import { selectRoute } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Message } from '#renderer/ui/message.tsx';
import { Tabs } from '#renderer/ui/tabs.tsx';
import { useActiveFaults } from '../frame/use-active-faults.ts';
import { WithEffect } from '../overview-screen/with-effect.tsx';
import { RunExportButton } from '../shared/account/run-export-button.tsx';
import { useQuery } from '../shared/commands/use-query.ts';
import { useOperations } from '../shared/context/operations-context.tsx';
import { useKeptState } from '../shared/context/use-kept-state.ts';
import { ActiveFaults } from './active-faults.tsx';
import { draftFromRequest, type FaultDraft, newDraft } from './fault-draft.ts';
import { FaultPicker } from './fault-form.tsx';
import { FaultHistory } from './fault-history.tsx';
import { LinksTab } from './links-tab.tsx';
import { emptySchedule, type ScheduleDraft, ScheduleTab } from './schedule-tab.tsx';

export function FaultsScreen() {
  const { query } = useQuery('fault.list', {});
  // The server rejects `fault.list` during a drill, so that the operator must diagnose the faults.
  if (query.kind === 'failed' && query.failure.code === 'refused') return <DrillNotice />;
  return (
    <WithEffect>
      <FaultTabs all={query.last?.value ?? []} />
    </WithEffect>
  );
}

function DrillNotice() {
  const t = useTranslate();
  return (
    <Message kind="empty" title={t('faults.inDrill')} detail={t('faults.inDrillWhy')}>
      <a href={routeHash(entryRoutes.recovery)} className="text-accent underline underline-offset-2">
        {t('nav.recovery')}
      </a>
    </Message>
  );
}

function FaultTabs({ all }: { readonly all: Parameters<typeof FaultHistory>[0]['faults'] }) {
  const t = useTranslate();
  const { navigate } = useOperations();
  const route = useSelect(selectRoute);
  const { faults } = useActiveFaults();
  const [draft, setDraft] = useKeptState<FaultDraft>('fault', () => newDraft('kill'));
  const [schedule, setSchedule] = useKeptState<ScheduleDraft>('fault schedule', () => emptySchedule);
  const part = route.screen === 'faults' ? route.part : 'inject';
  const show = (next: FaultsPart) => navigate({ screen: 'faults', part: next });

  function repeat(request: FaultRequest): void {
    setDraft(draftFromRequest(request));
    show('inject');
  }
  function addStep(request: FaultRequest): void {
    setSchedule({ ...schedule, steps: [...schedule.steps, request] });
    show('schedule');
  }

  return (
    <div className="flex min-h-[20rem] grow basis-0 gap-2 p-2">
      <section
        aria-label={t('faults.title')}
        className="flex min-h-0 min-w-0 grow basis-0 flex-col overflow-hidden rounded-lg border border-line bg-surface"
      >
        <Tabs<FaultsPart>
          label={t('faults.title')}
          value={part}
          onChoose={show}
          aside={part === 'history' && <RunExportButton />}
          tabs={[
            {
              value: 'inject',
              label: t('faults.part.inject'),
              content: (
                <FaultPicker
                  draft={draft}
                  onChange={setDraft}
                  onSchedule={addStep}
                  onInjected={() => {
                    setDraft(newDraft('kill'));
                    navigate(entryRoutes.overview);
                  }}
                />
              ),
            },
            { value: 'links', label: t('faults.part.links'), content: <LinksTab /> },
            {
              value: 'schedule',
              label: t('faults.part.schedule'),
              content: <ScheduleTab draft={schedule} onChange={setSchedule} />,
            },
            {
              value: 'history',
              label: t('faults.part.history'),
              content: <FaultHistory faults={all} onRepeat={repeat} />,
            },
          ]}
        />
      </section>
      <div className="grid min-h-0 w-72 grid-rows-[minmax(0,1fr)] gap-2 2xl:w-96 [@container(height<26rem)]:max-w-[35%]">
        <ActiveFaults faults={faults} />
      </div>
    </div>
  );
}

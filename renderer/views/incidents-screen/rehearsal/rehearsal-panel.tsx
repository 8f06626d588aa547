/** The panel beside every screen of a rehearsal: checks a repair, resets the files and lists what is not reproduced. */

import { useEffect, useState } from 'react';
import type { KeptHistory, RehearsalCheck } from '#api/outage/rehearsal.ts';
import { hexId } from '#base/ids.ts';
import { readReturnIncident } from '#renderer/bridge/console-navigation.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { entryRoutes } from '#renderer/store/route.ts';
import { selectMembers } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { Checkbox } from '#renderer/ui/checkbox.tsx';
import { ProgressBar } from '#renderer/ui/progress-bar.tsx';
import { ScrollRegion } from '#renderer/ui/scroll-region.tsx';
import { Tag } from '#renderer/ui/tag.tsx';
import { Section } from '../../drills-screen/panel/section.tsx';
import { CommandError } from '../../shared/commands/command-error.tsx';
import { ConfirmButton } from '../../shared/commands/confirm-button.tsx';
import { useCommand } from '../../shared/commands/use-command.ts';
import { useQuery } from '../../shared/commands/use-query.ts';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { ServerText } from '../../shared/text/server-text.tsx';

export function RehearsalPanel() {
  const t = useTranslate();
  const { home, goHome } = useOperations();
  const view = useQuery('rehearsal.read', {}).query.last?.value ?? null;
  const check = useCommand('rehearsal.check');
  const [start, setStart] = useState(true);
  const processes = useSelect((state) =>
    selectMembers(state)
      .map(({ process }) => process.kind)
      .join(),
  );
  // biome-ignore lint/correctness/useExhaustiveDependencies: a result is outdated once a server starts or stops.
  useEffect(() => {
    check.clear();
  }, [processes]);
  if (view === null) return null;
  const back = readReturnIncident();
  return (
    <aside
      aria-label={t('rehearsal.title')}
      className="w-72 shrink-0 overflow-y-auto border-l border-line bg-surface"
    >
      <header className="border-b border-line px-3 py-2">
        <h2 className="text-md font-semibold">{t('rehearsal.title')}</h2>
        <p className="text-xs text-ink-2">{t('rehearsal.introduction')}</p>
        {back !== null && (
          <Button className="mt-2" onClick={() => goHome(back)}>
            {t('incident.back')}
          </Button>
        )}
      </header>
      <Section title={t('rehearsal.result')}>
        <div className="flex flex-col gap-2">
          <Button
            tone="primary"
            disabled={check.state.kind === 'running'}
            onClick={() => void check.send({})}
          >
            {t('rehearsal.check')}
          </Button>
          {check.state.kind === 'running' && <ProgressBar label={t('diagnose.reading')} done={null} />}
          <CommandError state={check.state} />
          {check.state.kind === 'done' && <CheckResult {...check.state.value} />}
        </div>
      </Section>
      <Section title={t('rehearsal.again')}>
        <div className="flex flex-col gap-2">
          <Checkbox label={t('rehearsal.startServers')} checked={start} onChange={setStart} />
          <div>
            <ConfirmButton
              name="rehearsal.reset"
              input={{ start }}
              label={t('rehearsal.reset')}
              question={t('rehearsal.resetQuestion')}
              onDone={check.clear}
            />
          </div>
        </div>
      </Section>
      <Section title={t('copies.copies')}>
        {view.servers.map(({ member, copy, originalId }) => (
          <p key={member} className="text-xs break-words">
            {t('common.member', { id: member })}
            {t('common.colon')}
            {copy ?? t('common.unknown')}
            {originalId !== null && originalId !== member && ` (myid ${originalId})`}
          </p>
        ))}
      </Section>
      <Section title={t('rehearsal.differences')}>
        <ul className="list-disc pl-4 text-xs text-ink-2">
          {view.differences.map((text) => (
            <li key={String(text)}>
              <ServerText text={text} />
            </li>
          ))}
        </ul>
      </Section>
      <div className="px-3 py-2">
        <ConfirmButton
          name="rehearsal.end"
          input={{}}
          label={t('rehearsal.end')}
          question={t('rehearsal.endHelp')}
          onDone={() => home !== null && goHome(back ?? entryRoutes.diagnose)}
        />
      </div>
    </aside>
  );
}

export function CheckResult({
  isComplete,
  best,
  results,
  nameMembers,
}: RehearsalCheck & { readonly nameMembers?: (members: readonly number[]) => string }) {
  const t = useTranslate();
  return (
    <div role="status" className="flex flex-col items-start gap-2">
      <Tag tone={isComplete ? 'idle' : 'bad'}>{t(isComplete ? 'copies.complete' : 'copies.incomplete')}</Tag>
      {best.map((text) => (
        <p key={String(text)} className="text-xs text-ink-2">
          <ServerText text={text} />
        </p>
      ))}
      {results.map(({ members, summary, histories }) => (
        <div key={members.join()}>
          <strong className="font-semibold">
            {nameMembers?.(members) ?? t('common.member', { id: members.join(', ') })}
          </strong>
          {summary.map((text, index) => (
            <div key={String(text)}>
              <ServerText text={text} />
              <Losses history={histories[index]} />
            </div>
          ))}
        </div>
      ))}
    </div>
  );
}

/** A znode that only a snapshot has is listed by its path. */
function Losses({ history }: { readonly history: KeptHistory | undefined }) {
  const t = useTranslate();
  if (history === undefined || history.znodes === 0) return null;
  const { entries, paths } = history;
  const lines = [
    ...entries.map(({ zxid, operation, path }) => `${hexId(zxid)} ${operation} ${path ?? ''}`),
    ...paths.filter((path) => !entries.some((entry) => entry.path === path)),
  ];
  return (
    <details className="text-xs">
      <summary className="cursor-pointer text-ink-2">{t('rehearsal.losses')}</summary>
      <ScrollRegion
        label={t('rehearsal.losses')}
        className="max-h-48 overflow-y-auto font-mono break-all whitespace-pre-line"
      >
        {lines.join('\n')}
      </ScrollRegion>
    </details>
  );
}

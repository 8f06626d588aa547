/** Lists active faults with their remaining time, and heals one or all of them. */

import { CalendarClock, ChevronDown, ChevronRight, CircleCheck, HeartPulse, Undo2 } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import { faultCatalogue } from '#api/faults/catalogue.ts';
import type { FaultRecord } from '#api/faults/faults.ts';
import { stopwatch } from '#renderer/format/time.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { routeHash } from '#renderer/store/route.ts';
import { selectIsLive, selectNow } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { Panel } from '#renderer/ui/panel.tsx';
import { Tag } from '#renderer/ui/tag.tsx';
import { HealResult } from '../frame/heal-result.tsx';
import { useCommand } from '../shared/commands/use-command.ts';
import { useQuery } from '../shared/commands/use-query.ts';
import { FailureText } from '../shared/text/failure-text.tsx';
import { ServerText } from '../shared/text/server-text.tsx';
import { formatMemberList } from './fault-description.ts';
import { FaultDetails } from './fault-details.tsx';

export function ActiveFaults({ faults }: { readonly faults: readonly FaultRecord[] }) {
  const t = useTranslate();
  const live = useSelect(selectIsLive);
  const healing = useCommand('fault.heal');
  const { state, clear } = healing;
  useOnNewFault(faults, clear);
  return (
    <Panel
      title={t('faults.activeTitle')}
      className="min-h-0 overflow-hidden"
      aside={
        <Button
          changes
          tone={faults.length > 0 ? 'danger' : 'plain'}
          disabled={!live || state.kind === 'running'}
          icon={<HeartPulse size="0.875rem" aria-hidden />}
          onClick={() => void healing.send({ id: null })}
        >
          {t('broken.heal')}
        </Button>
      }
    >
      <div className="flex min-h-0 flex-col gap-2 overflow-y-auto px-3 pb-3">
        {state.kind === 'running' && (
          <p role="status" className="text-ink-2">
            {t('faults.healing')}
          </p>
        )}
        {state.kind === 'done' && (
          <div className="rounded-md bg-sunken px-2.5 py-2">
            <HealResult report={state.value} />
          </div>
        )}
        {state.kind === 'failed' && (
          <div role="alert" className="text-bad">
            <FailureText failure={state.failure} />
          </div>
        )}
        {faults.length === 0 && state.kind !== 'done' && (
          <p className="flex items-center gap-2 py-1 text-ink-2">
            <CircleCheck size="1rem" className="text-ok" aria-hidden />
            {t('faults.noneActive')}
          </p>
        )}
        <RunningSchedule />
        <ul className="flex flex-col gap-1.5">
          {faults.map((record) => (
            <ActiveFault key={record.id} record={record} />
          ))}
        </ul>
      </div>
    </Panel>
  );
}

/** Detects newly injected faults, which make the last heal report obsolete. */
function useOnNewFault(faults: readonly FaultRecord[], onNewFault: () => void): void {
  const known = useRef<ReadonlySet<string>>(new Set());
  useEffect(() => {
    const isNew = faults.some(({ id }) => !known.current.has(id));
    known.current = new Set(faults.map(({ id }) => id));
    if (isNew) onNewFault();
  }, [faults, onNewFault]);
}

/** Warns of a running schedule, which would otherwise be invisible between two faults. */
function RunningSchedule() {
  const t = useTranslate();
  const { query } = useQuery('faultSchedule.read', {}, { everyMs: 5_000 });
  if (query.last?.value?.state !== 'running') return null;
  return (
    <a
      href={routeHash({ screen: 'faults', part: 'schedule' })}
      className="flex items-center gap-2 rounded-md bg-warn-soft px-2.5 py-1.5 font-medium text-warn underline underline-offset-2"
    >
      <CalendarClock size="1rem" aria-hidden />
      {t('schedule.running')}
    </a>
  );
}

function ActiveFault({ record }: { readonly record: FaultRecord }) {
  const t = useTranslate();
  const localize = useLocalize();
  const live = useSelect(selectIsLive);
  const healing = useCommand('fault.heal');
  const [open, setOpen] = useState(record.state === 'stuck');
  const { id, request, members, state } = record;
  const Chevron = open ? ChevronDown : ChevronRight;
  const name = localize(faultCatalogue[request.fault.kind].texts.title);
  const [stuck] = healing.state.kind === 'done' ? healing.state.value.stuck : [];
  return (
    <li className="rounded-md border border-line px-2.5 py-2">
      <div className="flex items-start gap-2">
        <button
          type="button"
          aria-expanded={open}
          onClick={() => setOpen(!open)}
          className="flex min-w-0 grow items-start gap-1 rounded text-left"
        >
          <Chevron size="1rem" className="mt-0.5 shrink-0 text-ink-3" aria-hidden />
          <span className="min-w-0">
            <span className="font-medium">{name}</span>
            <span className="block text-xs text-ink-2">
              {members.length === 0 ? t('faults.noMembers') : formatMemberList({ t }, members)}
            </span>
          </span>
        </button>
        <Button
          changes
          disabled={!live || healing.state.kind === 'running'}
          icon={<Undo2 size="0.875rem" aria-hidden />}
          aria-label={`${t('faults.heal')}${t('common.colon')}${name} ${id}`}
          onClick={() => void healing.send({ id })}
        >
          {t('faults.heal')}
        </Button>
      </div>
      <Countdown record={record} />
      {state === 'stuck' && (
        <p className="mt-1 flex flex-wrap items-center gap-1.5 text-xs text-ink-2">
          <Tag tone="bad">{t('faults.state.stuck')}</Tag>
          {t('faults.stuckHelp')}
        </p>
      )}
      {stuck !== undefined && (
        <p role="alert" className="mt-1 text-xs text-bad">
          <ServerText text={stuck.reason} />
        </p>
      )}
      {healing.state.kind === 'failed' && (
        <div role="alert" className="mt-1 text-xs text-bad">
          <FailureText failure={healing.state.failure} />
        </div>
      )}
      {open && (
        <div className="mt-2 border-t border-line pt-2">
          <FaultDetails record={record} />
        </div>
      )}
    </li>
  );
}

function Countdown({ record }: { readonly record: FaultRecord }) {
  const t = useTranslate();
  const nowMs = useSelect(selectNow);
  const { endsAtMs, injectedAtMs, state } = record;
  if (state === 'stuck') return null;
  if (endsAtMs === null)
    return (
      <p className="mt-1 text-xs text-ink-3">
        {t('faults.since', { span: stopwatch(nowMs - injectedAtMs) })}
      </p>
    );
  const remainingMs = Math.max(0, endsAtMs - nowMs);
  return (
    <div className="mt-1.5 flex items-center gap-2 text-xs text-ink-3">
      <span className="h-1 grow overflow-hidden rounded-full bg-sunken" aria-hidden>
        <span
          className="block h-full rounded-full bg-bad"
          style={{ width: `${(100 * remainingMs) / Math.max(1, endsAtMs - injectedAtMs)}%` }}
        />
      </span>
      <span className="whitespace-nowrap">{t('faults.healsIn', { span: stopwatch(remainingMs) })}</span>
    </div>
  );
}

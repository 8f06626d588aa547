/** Top-bar count of active faults, with a "Heal everything" button and its report. */

import { Zap } from 'lucide-react';
import { lazy, Suspense, useState } from 'react';
import type { FaultRecord } from '../../../cluster/api/faults.ts';
import { termText } from '../../../cluster/i18n/message.ts';
import { stopwatch } from '../../format/time.ts';
import { useLocalize, useTranslate } from '../../i18n/language-context.tsx';
import { entryRoutes, routeHash } from '../../store/route.ts';
import { selectNow } from '../../store/selectors.ts';
import { useSelect } from '../../store/store-context.tsx';
import { useBlocked } from '../../ui/blocked.tsx';
import { Button } from '../../ui/button.tsx';
import { Popover } from '../../ui/popover.tsx';
import { FailureText } from '../failure-text.tsx';
import { type CommandHandle, useCommand } from '../use-command.ts';
import { type ActiveFaultState, useActiveFaults } from './use-active-faults.ts';

const HealResult = lazy(async () => ({ default: (await import('./heal-result.tsx')).HealResult }));

export function FaultsChip() {
  const t = useTranslate();
  const active = useActiveFaults();
  const healing = useCommand('fault.heal');
  const blocked = useBlocked();
  const [open, setOpen] = useState(false);
  const count = active.faults.length + active.cuts;
  const isIdle = healing.state.kind === 'idle';
  // After healing, stay visible until the report is closed.
  if (count === 0 && (isIdle || !open)) return null;
  const heal = () => {
    setOpen(true);
    void healing.send({ id: null });
  };
  return (
    <div className="flex h-7 shrink-0 items-center overflow-hidden rounded-md bg-bad-soft text-bad">
      <Popover
        label={t('activeFaults.title')}
        open={open}
        onOpenChange={(next) => {
          setOpen(next);
          if (!next) healing.clear();
        }}
        trigger={
          <button
            type="button"
            aria-label={t('activeFaults.count', { count })}
            className="flex h-full items-center gap-1.5 px-2 font-medium whitespace-nowrap -outline-offset-2 hover:brightness-97"
          >
            <Zap size="1rem" aria-hidden />
            {count}
            <span className="max-2xl:hidden">{t('activeFaults.active', { count })}</span>
          </button>
        }
      >
        <Details active={active} healing={healing} onHeal={heal} />
      </Popover>
      <button
        type="button"
        onClick={heal}
        disabled={healing.state.kind === 'running' || blocked !== null}
        title={blocked ?? undefined}
        className="h-full bg-bad px-2.5 font-medium whitespace-nowrap text-on-bad -outline-offset-3 outline-on-bad hover:brightness-110 disabled:opacity-60"
      >
        {t('broken.heal')}
      </button>
    </div>
  );
}

function Details(props: {
  readonly active: ActiveFaultState;
  readonly healing: CommandHandle<'fault.heal'>;
  readonly onHeal: () => void;
}) {
  const t = useTranslate();
  const { faults, cuts } = props.active;
  const { state } = props.healing;
  return (
    <div className="flex flex-col gap-2">
      {faults.length > 0 && (
        <ul className="flex max-h-60 flex-col gap-1 overflow-y-auto">
          {faults.map((fault) => (
            <FaultRow key={fault.id} fault={fault} />
          ))}
        </ul>
      )}
      {cuts > 0 && <p>{t('broken.cuts', { count: cuts })}</p>}
      {state.kind === 'running' && (
        <p role="status" className="text-ink-2">
          {t('activeFaults.healing')}
        </p>
      )}
      <Suspense>{state.kind === 'done' && <HealResult report={state.value} />}</Suspense>
      {state.kind === 'failed' && (
        <div role="alert">
          <FailureText failure={state.failure} />
        </div>
      )}
      <div className="flex items-center justify-between gap-3">
        <a href={routeHash(entryRoutes.faults)} className="text-accent underline underline-offset-2">
          {t('activeFaults.toFaults')}
        </a>
        {state.kind !== 'running' && faults.length + cuts > 0 && (
          <Button changes tone="danger" onClick={props.onHeal}>
            {t('broken.heal')}
          </Button>
        )}
      </div>
    </div>
  );
}

function FaultRow({ fault }: { readonly fault: FaultRecord }) {
  const localize = useLocalize();
  const t = useTranslate();
  const nowMs = useSelect(selectNow);
  const { members, state, injectedAtMs, endsAtMs, request } = fault;
  return (
    <li className="flex items-baseline justify-between gap-4">
      <span>
        {t('activeFaults.fault', {
          fault: localize(termText(request.fault.kind)),
          members: members.join(', '),
        })}
        {state === 'stuck' && <span className="font-medium text-bad"> {t('activeFaults.isStuck')}</span>}
      </span>
      <span className="text-xs whitespace-nowrap text-ink-3">
        {endsAtMs === null
          ? t('activeFaults.since', { span: stopwatch(nowMs - injectedAtMs) })
          : t('activeFaults.ends', { span: stopwatch(endsAtMs - nowMs) })}
      </span>
    </li>
  );
}

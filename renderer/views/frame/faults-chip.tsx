/** Top-bar count of active faults, with a "Heal everything" button and its report. */

import { Zap } from 'lucide-react';
import { lazy, useState } from 'react';
import { useTranslate } from '../../i18n/language-context.tsx';
import { useBlocked } from '../../ui/blocked.tsx';
import { Popover } from '../../ui/popover.tsx';
import { useCommand } from '../use-command.ts';
import { useActiveFaults } from './use-active-faults.ts';

const Details = lazy(async () => ({
  default: (await import('./faults-chip-details.tsx')).FaultsChipDetails,
}));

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

/** The injected faults, kills and pauses since the instance started, newest first, each with a Repeat button. */

import { RotateCcw } from 'lucide-react';
import { useMemo, useState } from 'react';
import { faultCatalogue } from '#api/faults/catalogue.ts';
import type { FaultRecord, FaultRequest } from '#api/faults/faults.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { Message } from '#renderer/ui/message.tsx';
import { ScrollRegion } from '#renderer/ui/scroll-region.tsx';
import { Tag } from '#renderer/ui/tag.tsx';
import { useFormats } from '../shared/text/use-formats.ts';
import { FaultDetails } from './fault-details.tsx';
import { withManualFaults } from './manual-faults.ts';

/** Older faults remain visible in the events. */
const shownMax = 200;
const cell = 'px-3 py-1.5 align-top';

const states = {
  active: { label: 'faults.state.active', tone: 'warn' },
  healed: { label: 'faults.state.healed', tone: 'ok' },
  stuck: { label: 'faults.state.stuck', tone: 'bad' },
} as const satisfies Record<FaultRecord['state'], unknown>;

export function FaultHistory(props: {
  readonly faults: readonly FaultRecord[];
  readonly onRepeat: (request: FaultRequest) => void;
}) {
  const t = useTranslate();
  const [open, setOpen] = useState<string | null>(null);
  const events = useSelect((state) => state.eventList.events);
  const faults = useMemo(() => withManualFaults(props.faults, events), [props.faults, events]);
  if (faults.length === 0)
    return <Message kind="empty" title={t('faults.noHistory')} detail={t('faults.noHistoryHelp')} />;
  const shown = faults.slice(-shownMax).reverse();
  return (
    <ScrollRegion label={t('faults.part.history')} className="min-h-0 grow overflow-auto">
      <table className="w-full text-left">
        <thead className="sticky top-0 bg-surface text-xs text-ink-3">
          <tr>
            <th className={cell}>{t('faults.column.at')}</th>
            <th className={cell}>{t('faults.column.fault')}</th>
            <th className={cell}>{t('faults.column.members')}</th>
            <th className={cell}>{t('faults.column.lasted')}</th>
            <th className={cell}>{t('faults.column.state')}</th>
            <th className={cell}>
              <span className="sr-only">{t('faults.repeat')}</span>
            </th>
          </tr>
        </thead>
        {shown.map((record) => (
          <Row
            key={record.id}
            record={record}
            isOpen={open === record.id}
            onOpen={() => setOpen(open === record.id ? null : record.id)}
            onRepeat={props.onRepeat}
          />
        ))}
      </table>
    </ScrollRegion>
  );
}

function Row(props: {
  readonly record: FaultRecord;
  readonly isOpen: boolean;
  readonly onOpen: () => void;
  readonly onRepeat: (request: FaultRequest) => void;
}) {
  const t = useTranslate();
  const localize = useLocalize();
  const { clock, duration } = useFormats();
  const { record, isOpen } = props;
  const { id, request, members, state, injectedAtMs, healedAtMs } = record;
  const name = localize(faultCatalogue[request.fault.kind].texts.title);
  return (
    <tbody className={classNames('border-t border-line', isOpen ? 'bg-sunken' : 'hover:bg-hover')}>
      <tr>
        <td className={classNames(cell, 'font-mono text-xs whitespace-nowrap')}>
          {clock(injectedAtMs).slice(0, 8)}
        </td>
        <td className={cell}>
          <button
            type="button"
            aria-expanded={isOpen}
            onClick={props.onOpen}
            className="rounded text-left font-medium underline decoration-line-strong decoration-dotted underline-offset-3"
          >
            {name}
          </button>{' '}
          <span className="font-mono text-2xs text-ink-3">{id}</span>
        </td>
        <td className={cell}>
          {members.join(', ') || t('faults.noMembers')}
          {!/^[\d,]+$/.test(request.target) && (
            <span className="text-xs text-ink-3"> ({request.target})</span>
          )}
        </td>
        <td className={classNames(cell, 'whitespace-nowrap')}>
          {healedAtMs === null ? t('common.unknown') : duration(healedAtMs - injectedAtMs)}
        </td>
        <td className={cell}>
          <Tag tone={states[state].tone}>{t(states[state].label)}</Tag>
        </td>
        <td className={classNames(cell, 'text-right')}>
          <Button
            icon={<RotateCcw size="0.875rem" aria-hidden />}
            aria-label={`${t('faults.repeat')}${t('common.colon')}${name} ${id}`}
            onClick={() => props.onRepeat(request)}
          >
            {t('faults.repeat')}
          </Button>
        </td>
      </tr>
      {isOpen && (
        <tr>
          <td />
          <td colSpan={5} className="px-3 pb-3">
            <FaultDetails record={record} />
          </td>
        </tr>
      )}
    </tbody>
  );
}

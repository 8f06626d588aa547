/** The list of events: collapsible below the current screen, or as a tab of the Overview. */

import { ChevronDown, ChevronUp } from 'lucide-react';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { defaultEventFilter } from '#renderer/store/event-filter.ts';
import { drawerHeightMax, drawerHeightMin } from '#renderer/store/preference-values.ts';
import { clampDrawerHeight } from '#renderer/store/preferences.ts';
import { selectPreferences } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Button, IconButton } from '#renderer/ui/button.tsx';
import { ResizeHandle } from '#renderer/ui/resize-handle.tsx';
import { useRowHeight } from '#renderer/ui/use-row-height.ts';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { EventFilterBar } from './event-filter-bar.tsx';
import { EventLine } from './event-line.tsx';
import { EventList } from './event-list.tsx';
import { eventLineRem } from './line-height.ts';
import { useDrawerDisplay } from './use-drawer-display.ts';
import { useEventRows } from './use-event-rows.ts';

export function EventsDrawer() {
  const { display, toggle } = useDrawerDisplay();
  return display === 'hidden' ? null : <DrawerPanel isOpen={display === 'open'} onToggle={toggle} />;
}

export function EventsTab() {
  const total = useSelect((state) => state.eventList.events.length);
  const { rows, shown } = useEventRows();
  return (
    <>
      <div className="flex shrink-0 px-3">
        <EventFilterBar shown={shown} total={total} />
      </div>
      {rows.length > 0 ? <EventList rows={rows} /> : <EmptyState isEmpty={total === 0} />}
    </>
  );
}

function DrawerPanel({ isOpen, onToggle }: { readonly isOpen: boolean; readonly onToggle: () => void }) {
  const t = useTranslate();
  const { setPreferences } = useOperations();
  const { timelineHeight } = useSelect(selectPreferences);
  const { events } = useSelect((state) => state.eventList);
  const { rows, shown } = useEventRows();
  const lineHeight = useRowHeight(eventLineRem);
  const latest = events.at(-1);
  return (
    <section aria-label={t('timeline.title')} className="flex shrink-0 flex-col bg-surface">
      {isOpen ? (
        <ResizeHandle
          label={t('timeline.resize')}
          orientation="horizontal"
          value={timelineHeight}
          min={drawerHeightMin}
          max={drawerHeightMax}
          direction={-1}
          onChange={(height) => setPreferences({ timelineHeight: clampDrawerHeight(height) })}
        />
      ) : (
        <div className="h-px bg-line" />
      )}
      <header className="flex min-h-9 shrink-0 items-center gap-3 pr-1.5 pl-3">
        <h2 className="whitespace-nowrap text-sm font-semibold">{t('timeline.title')}</h2>
        {isOpen ? (
          <EventFilterBar shown={shown} total={events.length} />
        ) : (
          <div className="min-w-0 grow">{latest !== undefined && <EventLine event={latest} />}</div>
        )}
        <IconButton
          label={isOpen ? t('timeline.hide') : t('timeline.show')}
          aria-expanded={isOpen}
          onClick={onToggle}
        >
          {isOpen ? <ChevronDown size="1rem" aria-hidden /> : <ChevronUp size="1rem" aria-hidden />}
        </IconButton>
      </header>
      {isOpen && (
        <div className="flex flex-col" style={{ height: listHeight(timelineHeight, lineHeight) }}>
          {rows.length > 0 ? <EventList rows={rows} /> : <EmptyState isEmpty={events.length === 0} />}
        </div>
      )}
    </section>
  );
}

/**
 * Rounds the height down to whole rows plus bottom padding, so that the top row is not clipped. In a short or
 * zoomed window, the drawer shrinks to leave space for the main screen.
 */
function listHeight(height: number, lineHeight: number): string {
  const lines = Math.max(1, Math.floor(height / lineHeight));
  const available = `max(${3 * lineHeight}px, round(down, 100dvh - 40rem, ${lineHeight}px))`;
  return `calc(min(${lines * lineHeight}px, ${available}) + ${lineHeight / 6}px)`;
}

function EmptyState({ isEmpty }: { readonly isEmpty: boolean }) {
  const t = useTranslate();
  const { dispatch } = useOperations();
  if (isEmpty) return <p className="px-3 py-2 text-ink-3">{t('timeline.empty')}</p>;
  return (
    <p className="flex items-center gap-3 px-3 py-2 text-ink-3">
      {t('timeline.noMatch')}
      <Button onClick={() => dispatch({ kind: 'timeline.filtered', filter: defaultEventFilter })}>
        {t('timeline.clearFilter')}
      </Button>
    </p>
  );
}

/** Side panel that shows the runbook while the current screen stays usable. */

import { ArrowLeft, Flag, List, X } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import { searchPages } from '#api/runbook/runbook-search.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { RunbookLocation } from '#renderer/store/frame.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Button, IconButton } from '#renderer/ui/button.tsx';
import { TextInput } from '#renderer/ui/field.tsx';
import { ScrollRegion } from '#renderer/ui/scroll-region.tsx';
import { selectOwnRun } from '../drills-screen/run-selectors.ts';
import { useOperations } from '../shared/context/operations-context.tsx';
import { Contents, SearchResults } from '../shared/runbook/page-list.tsx';
import { PageView } from '../shared/runbook/page-view.tsx';
import { PrintButton } from '../shared/runbook/print-button.tsx';
import { useRunbook } from '../shared/runbook/use-runbook.ts';

export function RunbookPanel() {
  const location = useSelect((state) => state.frame.runbook);
  return location === null ? null : <OpenPanel location={location} />;
}

function OpenPanel({ location }: { readonly location: RunbookLocation }) {
  const t = useTranslate();
  const { dispatch } = useOperations();
  const [visited, setVisited] = useState<readonly RunbookLocation[]>([]);
  // The query outlives the index, so that going back from a page returns to the results.
  const [query, setQuery] = useState('');
  const panel = useRef<HTMLElement>(null);
  const open = (runbook: RunbookLocation | null) => dispatch({ kind: 'frame.changed', change: { runbook } });
  // Keyboard users can then search or read, and close the panel with Escape.
  useEffect(() => {
    (location === 'index' ? panel.current?.querySelector('input') : panel.current)?.focus();
  }, [location]);
  const visit = (next: RunbookLocation) => {
    setVisited([...visited, location]);
    open(next);
  };
  const last = visited.at(-1);
  return (
    // Below 100rem, two side panels would leave too little room. This one then hides the drill dock that follows it.
    <aside
      ref={panel}
      tabIndex={-1}
      aria-label={t('runbook.title')}
      onKeyDown={(event) => event.key === 'Escape' && open(null)}
      className="flex w-[min(21rem,40vw)] shrink-0 animate-[appear_120ms_ease-out] flex-col border-l border-line bg-surface focus:outline-none min-[100rem]:w-[24rem] max-[100rem]:[&+*]:hidden"
    >
      <header className="flex h-9 shrink-0 items-center gap-1 border-b border-line pr-1.5 pl-3">
        {last !== undefined && (
          <IconButton
            label={t('runbook.back')}
            onClick={() => {
              setVisited(visited.slice(0, -1));
              open(last);
            }}
          >
            <ArrowLeft size="1rem" aria-hidden />
          </IconButton>
        )}
        <h2 className="grow text-sm font-semibold">{t('runbook.title')}</h2>
        <BackToDrill onClose={() => open(null)} />
        {location !== 'index' && <PrintButton name={location} onOpen={visit} />}
        {location !== 'index' && (
          <IconButton
            label={t('runbook.index')}
            onClick={() => {
              setQuery('');
              visit('index');
            }}
          >
            <List size="1rem" aria-hidden />
          </IconButton>
        )}
        <IconButton label={t('common.close')} onClick={() => open(null)}>
          <X size="1rem" aria-hidden />
        </IconButton>
      </header>
      <PanelBody location={location} query={query} onQuery={setQuery} onOpen={visit} />
    </aside>
  );
}

/** While the runbook takes the place of the drill panel, this button and that panel's toggle bring it back. */
function BackToDrill({ onClose }: { readonly onClose: () => void }) {
  const t = useTranslate();
  const { dispatch } = useOperations();
  const hasDrill = useSelect((state) => selectOwnRun(state) !== null);
  const drillOpen = useSelect((state) => state.frame.drillOpen);
  const wasOpen = useRef(drillOpen);
  const showDrill = () => {
    onClose();
    dispatch({ kind: 'frame.changed', change: { drillOpen: true } });
  };
  useEffect(() => {
    const isToggled = wasOpen.current !== drillOpen;
    wasOpen.current = drillOpen;
    if (hasDrill && isToggled && matchMedia('(width < 100rem)').matches) showDrill();
  });
  if (!hasDrill) return null;
  return (
    <Button icon={<Flag size="0.875rem" aria-hidden />} className="min-[100rem]:hidden" onClick={showDrill}>
      {t('runbook.backToDrill')}
    </Button>
  );
}

function PanelBody(props: {
  readonly location: RunbookLocation;
  readonly query: string;
  readonly onQuery: (query: string) => void;
  readonly onOpen: (location: RunbookLocation) => void;
}) {
  const t = useTranslate();
  const { location, query, onOpen } = props;
  const pages = useRunbook();
  const matches = query.trim() === '' ? null : searchPages(pages ?? [], query);
  const content = () => {
    if (pages === null) return <p className="text-ink-3">{t('runbook.loading')}</p>;
    const page = pages.find(({ name }) => name === location);
    if (page !== undefined) return <PageView page={page} onOpen={onOpen} />;
    if (matches === null) return <Contents pages={pages} onOpen={onOpen} />;
    return <SearchResults matches={matches} onOpen={onOpen} />;
  };
  return (
    <>
      <TextInput
        type="search"
        aria-label={t('runbook.search')}
        placeholder={t('runbook.searchHint')}
        value={query}
        onChange={(event) => {
          props.onQuery(event.target.value);
          if (location !== 'index') onOpen('index');
        }}
        onKeyDown={(event) => {
          // In an input method, Enter and Escape end the composition.
          if (event.nativeEvent.isComposing) event.stopPropagation();
          else if (event.key === 'Enter' && matches?.[0] !== undefined) onOpen(matches[0].page.name);
        }}
        className="mx-4 mt-3 shrink-0"
      />
      <ScrollRegion
        key={`${location} ${query}`}
        label={t('runbook.title')}
        className="min-h-0 grow overflow-y-auto px-4 py-3"
      >
        {content()}
      </ScrollRegion>
    </>
  );
}

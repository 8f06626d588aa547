/** Search form for paths and values. The search itself runs on the server. */

import { Search } from 'lucide-react';
import { type FormEvent, useEffect, useState } from 'react';
import type { SearchRequest } from '#api/tree/tree-operations.ts';
import { parsePastTime, timestampText } from '#base/timestamp.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectNow, selectPast } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { Field, TextInput } from '#renderer/ui/field.tsx';
import { Segmented } from '#renderer/ui/segmented.tsx';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { ServerText } from '../../shared/text/server-text.tsx';
import { useTreeTasks } from '../bulk/tree-tasks.tsx';
import { SelectionBar } from '../tree/selection-bar.tsx';
import { SearchOptions } from './search-options.tsx';
import { SearchResults } from './search-results.tsx';

const defaultRequest: SearchRequest = {
  from: { backup: null, upTo: null },
  path: '/',
  text: '',
  where: 'anywhere',
  syntax: 'text',
  matchCase: false,
  kinds: [],
  owner: null,
};

export function SearchPanel() {
  const t = useTranslate();
  const { search } = useOperations();
  const { searchRoot } = useTreeTasks();
  const past = useSelect(selectPast);
  const last = useSelect((state) => state.treeJobs.search);
  const [request, setRequest] = useState<SearchRequest>(
    () => last?.request ?? { ...defaultRequest, path: searchRoot },
  );
  useEffect(() => {
    setRequest((before) => ({ ...before, path: searchRoot }));
  }, [searchRoot]);
  const [since, setSince] = useState(request.sinceMs === undefined ? '' : timestampText(request.sinceMs));
  usePendingSearch(setRequest, setSince);
  const sinceMs = parsePastTime(since.trim(), useSelect(selectNow)) ?? undefined;
  const isSinceValid = since.trim() === '' || sinceMs !== undefined;
  const change = (changed: Partial<SearchRequest>) => setRequest((before) => ({ ...before, ...changed }));
  const problem = request.syntax === 'pattern' ? regexError(request.text) : null;
  const isEmpty =
    request.text === '' && request.kinds.length === 0 && request.owner === null && sinceMs === undefined;
  const canSearch = !isEmpty && problem === null && isSinceValid;
  const submit = (event: FormEvent) => {
    event.preventDefault();
    const from = past === null ? { ...request.from, upTo: null } : { backup: null, upTo: past.at };
    if (canSearch) search({ ...request, from, sinceMs });
  };
  return (
    <>
      <search>
        <form onSubmit={submit} className="flex shrink-0 flex-col gap-1.5 border-b border-line px-2 py-2">
          <div className="flex gap-1">
            <TextInput
              autoFocus
              type="text"
              aria-label={t('search.text')}
              placeholder={t('search.text')}
              value={request.text}
              onChange={({ target }) => change({ text: target.value })}
              className="min-w-0 grow"
            />
            <Button type="submit" tone="primary" disabled={!canSearch}>
              <Search size="0.875rem" aria-hidden />
              <span className="sr-only">{t('search.submit')}</span>
            </Button>
          </div>
          <Segmented
            label={t('search.where')}
            value={request.where}
            choices={[
              { value: 'anywhere', label: t('search.anywhere') },
              { value: 'path', label: t('search.path') },
              { value: 'value', label: t('search.value') },
            ]}
            onChoose={(where) => change({ where })}
          />
          <SinceField text={since} isValid={isSinceValid} onChange={setSince} />
          <SearchOptions request={request} onChange={change} />
          {problem !== null && (
            <p role="alert" className="text-xs text-bad">
              {t('search.invalidPattern')} <ServerText text={problem} />
            </p>
          )}
        </form>
      </search>
      <SearchResults />
      <SelectionBar />
    </>
  );
}

function SinceField(props: {
  readonly text: string;
  readonly isValid: boolean;
  readonly onChange: (text: string) => void;
}) {
  const t = useTranslate();
  return (
    <Field
      label={t('search.since')}
      error={props.isValid ? null : t('search.invalidSince')}
      control={(ids) => (
        <TextInput
          {...ids}
          value={props.text}
          placeholder="5m, 2h, 2026-03-01T14:05Z"
          onChange={({ target }) => props.onChange(target.value)}
        />
      )}
    />
  );
}

/** Starts the search that was chosen in the palette. */
function usePendingSearch(
  showRequest: (request: SearchRequest) => void,
  showSince: (text: string) => void,
): void {
  const { search, dispatch } = useOperations();
  const text = useSelect((state) => state.frame.pendingSearch);
  useEffect(() => {
    if (text === null) return;
    const request: SearchRequest = { ...defaultRequest, text, where: 'path' };
    dispatch({ kind: 'frame.changed', change: { pendingSearch: null } });
    showRequest(request);
    showSince('');
    search(request);
  }, [text, search, dispatch, showRequest, showSince]);
}

function regexError(pattern: string): string | null {
  try {
    new RegExp(pattern);
    return null;
  } catch (failure) {
    return failure instanceof Error ? failure.message : String(failure);
  }
}

/** Search form for paths and values. The search itself runs on the server. */
import { Search } from 'lucide-react';
import { type FormEvent, useEffect, useState } from 'react';
import type { SearchRequest } from '../../../../cluster/api/tree-operations.ts';
import { useTranslate } from '../../../i18n/language-context.tsx';
import { useSelect } from '../../../store/store-context.tsx';
import { Button } from '../../../ui/button.tsx';
import { TextInput } from '../../../ui/field.tsx';
import { Segmented } from '../../../ui/segmented.tsx';
import { useOperations } from '../../operations-context.tsx';
import { ServerText } from '../../server-text.tsx';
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
  const last = useSelect((state) => state.treeJobs.search);
  const [request, setRequest] = useState<SearchRequest>(
    () => last?.request ?? { ...defaultRequest, path: searchRoot },
  );
  useEffect(() => {
    setRequest((before) => ({ ...before, path: searchRoot }));
  }, [searchRoot]);
  usePendingSearch(setRequest);
  const change = (changed: Partial<SearchRequest>) => setRequest((before) => ({ ...before, ...changed }));
  const problem = request.syntax === 'pattern' ? regexError(request.text) : null;
  const isEmpty = request.text === '' && request.kinds.length === 0 && request.owner === null;
  const submit = (event: FormEvent) => {
    event.preventDefault();
    if (!isEmpty && problem === null) search(request);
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
            <Button type="submit" tone="primary" disabled={isEmpty || problem !== null}>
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

/** Starts the search that was chosen in the palette. */
function usePendingSearch(showRequest: (request: SearchRequest) => void): void {
  const { search, dispatch } = useOperations();
  const text = useSelect((state) => state.frame.pendingSearch);
  useEffect(() => {
    if (text === null) return;
    const request: SearchRequest = { ...defaultRequest, text, where: 'path' };
    dispatch({ kind: 'frame.changed', change: { pendingSearch: null } });
    showRequest(request);
    search(request);
  }, [text, search, dispatch, showRequest]);
}

function regexError(pattern: string): string | null {
  try {
    new RegExp(pattern);
    return null;
  } catch (failure) {
    return failure instanceof Error ? failure.message : String(failure);
  }
}

/** The live list of requests, the latest first. It stands still while it is scrolled down, or a row has been opened. */

import { useCallback, useDeferredValue, useMemo, useState } from 'react';
import type { RequestFilter } from '#api/traffic/requests.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import type { RequestsRoute } from '#renderer/store/clients-route.ts';
import { Banner } from '#renderer/ui/banner.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { FailureText } from '../../shared/text/failure-text.tsx';
import { ListFooter, type Pause } from './list-footer.tsx';
import { requestLines } from './request-lines.ts';
import { RequestTable } from './request-table.tsx';
import { useRequestRows } from './use-request-rows.ts';

export function RequestList(props: {
  readonly route: RequestsRoute;
  readonly filter: RequestFilter;
  readonly pause: Pause;
}) {
  const t = useTranslate();
  const localize = useLocalize();
  const { navigate } = useOperations();
  const { route, filter, pause } = props;
  const { fromMs, toMs, open } = route;
  const [isScrolled, setScrolled] = useState(false);
  const onVisible = useCallback((first: number) => setScrolled(first > 0), []);
  const { page, failure, loadOlder, readAll } = useRequestRows(
    { ...filter, fromMs, toMs },
    { isPaused: pause.isPaused, isScrolled },
  );
  // React renders a deferred value in short tasks.
  const lines = useDeferredValue(useMemo(() => page && requestLines(page), [page]));
  const { onPause } = pause;
  const onOpen = useCallback(
    (id: number) => {
      onPause(true);
      navigate({ ...route, open: { id } });
    },
    [onPause, navigate, route],
  );
  const status = [
    t(page?.hasMore ? 'requests.latestRows' : 'requests.rows', { count: page?.rows.length ?? 0 }),
    isScrolled && !pause.isPaused && t('requests.scrolled'),
    page?.omittedSums && t('requests.omittedSums', { count: page.omittedSums }),
  ];
  async function exportedLines() {
    const all = await readAll();
    return (
      all &&
      requestLines(all)
        .toReversed()
        .map((line) =>
          'row' in line
            ? { ...line.row, client: { ...line.row.client, name: localize(line.row.client.name) } }
            : { gap: { ...line.gap, text: localize(line.gap.text) } },
        )
    );
  }
  return (
    <>
      {failure !== null && (
        <Banner tone="warn">
          <FailureText failure={failure} />
        </Banner>
      )}
      <RequestTable
        lines={lines}
        showsClient={!isOfOneClient(route)}
        selected={open !== null && 'id' in open ? open.id : null}
        onVisible={onVisible}
        onOpen={onOpen}
      />
      <ListFooter
        pause={pause}
        status={status.filter(Boolean).join(' · ')}
        exportName="requests"
        exportHelp={t('requests.exportHelp')}
        lines={exportedLines}
      >
        {loadOlder !== null && (
          <Button
            onClick={() => {
              pause.onPause(true);
              void loadOlder();
            }}
          >
            {t('requests.older')}
          </Button>
        )}
      </ListFooter>
    </>
  );
}

/** A pid or a name can stand for several clients. */
const isOfOneClient = ({ client }: RequestsRoute) => client !== null && /^(#|0x)/.test(client);

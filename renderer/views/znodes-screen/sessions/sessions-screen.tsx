/** Sessions screen, with tabs for sessions and watches. */

import { RefreshCw } from 'lucide-react';
import { type ReactNode, useMemo, useState } from 'react';
import type { RatedSession } from '#api/tree/session-rates.ts';
import { hexId, parseId } from '#base/ids.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectIsLive, selectIsPractice, selectRoute } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Banner } from '#renderer/ui/banner.tsx';
import { IconButton } from '#renderer/ui/button.tsx';
import { SidePanelBoundary } from '#renderer/ui/error-boundary.tsx';
import { TextInput } from '#renderer/ui/field.tsx';
import { Message } from '#renderer/ui/message.tsx';
import { Switch } from '#renderer/ui/switch.tsx';
import { Tabs } from '#renderer/ui/tabs.tsx';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { FailureText } from '../../shared/text/failure-text.tsx';
import { useAge } from '../../shared/text/use-age.ts';
import { EndedSessions } from './ended-sessions.tsx';
import { HostTable, hostOf } from './host-table.tsx';
import { SessionPanel } from './session-panel.tsx';
import { SessionTable } from './session-table.tsx';
import { type SessionsSnapshot, useSessions } from './use-sessions.ts';
import { WatchTable } from './watch-table.tsx';

export function SessionsScreen() {
  const t = useTranslate();
  const { navigate } = useOperations();
  const route = useSelect(selectRoute);
  const params = route.screen === 'sessions' ? route : { session: null, watches: undefined };
  return (
    <div className="flex h-full flex-col bg-surface">
      <h2 className="sr-only">{t('sessions.views')}</h2>
      <Tabs
        label={t('sessions.views')}
        value={params.watches === undefined ? 'sessions' : 'watches'}
        onChoose={(view) =>
          navigate({ screen: 'sessions', session: null, ...(view === 'watches' ? { watches: '' } : {}) })
        }
        tabs={[
          { value: 'sessions', label: t('sessions.title'), content: <Sessions session={params.session} /> },
          {
            value: 'watches',
            label: t('sessions.watchesByPath'),
            content: <WatchTable text={params.watches ?? ''} />,
          },
        ]}
      />
    </div>
  );
}

function Sessions({ session }: { readonly session: string | null }): ReactNode {
  const t = useTranslate();
  const { navigate } = useOperations();
  const { snapshot, refresh: again } = useSessions();
  const isPractice = useSelect(selectIsPractice);
  const [text, setText] = useState('');
  const [isByHost, setByHost] = useState(false);
  const rows = useFiltered(snapshot.sessions, text);
  const empty =
    snapshot.sessions?.length === 0 ? (
      <Message kind="empty" title={t('sessions.none')} detail={t('sessions.noneDetail')} />
    ) : (
      <Message kind="empty" title={t('sessions.noMatch')} />
    );
  const showHost = (host: string): void => {
    setText(host);
    setByHost(false);
  };
  const id = session === null ? null : parseId(session);
  const show = (sessionId: string | null): void =>
    navigate({ screen: 'sessions', session: sessionId === null ? null : hexId(sessionId) });
  return (
    <>
      <SessionsToolbar snapshot={snapshot} text={text} onText={setText} onRefresh={again}>
        <Switch label={t('sessions.byHost')} on={isByHost} onChange={setByHost} />
      </SessionsToolbar>
      {snapshot.failure !== null && (
        <Banner tone="bad">
          <FailureText failure={snapshot.failure} />
        </Banner>
      )}
      <div className="flex min-h-0 grow">
        <div className="flex min-w-0 grow flex-col">
          {snapshot.sessions === null ? (
            snapshot.failure === null && <Message kind="waiting" title={t('sessions.reading')} />
          ) : isByHost ? (
            <HostTable rows={rows} empty={empty} onOpen={showHost} />
          ) : (
            <SessionTable rows={rows} atMs={snapshot.atMs} selected={id} empty={empty} onOpen={show} />
          )}
          {isPractice && <EndedSessions selected={id} />}
        </div>
        <SidePanelBoundary resetKey={id} onClose={() => show(null)}>
          {id !== null && <SessionPanel key={id} id={id} onClose={() => show(null)} onExpired={again} />}
        </SidePanelBoundary>
      </div>
    </>
  );
}

/** Matches the id, name, address or identities. A whole host matches only itself, so 10.0.0.1 excludes 10.0.0.12. */
function useFiltered(all: readonly RatedSession[] | null, text: string): readonly RatedSession[] {
  const localize = useLocalize();
  return useMemo(() => {
    const query = text.trim().toLowerCase();
    if (all === null || query === '') return all ?? [];
    const ofHost = all.filter((session) => hostOf(session) === query);
    if (ofHost.length > 0) return ofHost;
    return all.filter(({ id, name = '', client }) => {
      const fields = [hexId(id), localize(name)];
      if (client.kind === 'connected')
        fields.push(
          client.address,
          ...(client.identities ?? []).map((login) => `${login.scheme}:${login.id}`),
        );
      return id === query || fields.some((field) => field.toLowerCase().includes(query));
    });
  }, [all, text, localize]);
}

function SessionsToolbar(props: {
  readonly snapshot: SessionsSnapshot;
  readonly text: string;
  readonly onText: (text: string) => void;
  readonly onRefresh: () => void;
  readonly children: ReactNode;
}) {
  const t = useTranslate();
  const ageOf = useAge();
  const live = useSelect(selectIsLive);
  // The leader of a remote ensemble may be a server that the connection omits.
  const hasRemoteQuorum = useSelect(
    ({ remote }) => remote?.findings.every(({ impact }) => impact !== 'service') === true,
  );
  const { sessions, atMs, source } = props.snapshot;
  return (
    <div className="flex shrink-0 flex-wrap items-center gap-x-4 gap-y-1.5 border-b border-line px-3 py-2">
      <TextInput
        type="search"
        aria-label={t('sessions.search')}
        placeholder={t('sessions.search')}
        value={props.text}
        onChange={({ target }) => props.onText(target.value)}
        className="w-72"
      />
      {props.children}
      {sessions !== null && source !== null && (
        <p className={live ? 'text-xs text-ink-3' : 'text-xs text-warn'}>
          {t('sessions.total', { count: sessions.length })}
          {' · '}
          {t(source.leads ? 'sessions.fromLeader' : 'sessions.fromMember', { member: source.member })}
          {' · '}
          {ageOf(atMs)}
          {!source.leads && !hasRemoteQuorum && (
            <strong className="ml-2 font-medium text-warn">{t('sessions.noLeader')}</strong>
          )}
        </p>
      )}
      <span className="ml-auto">
        <IconButton label={t('sessions.refresh')} onClick={props.onRefresh}>
          <RefreshCw size="0.875rem" aria-hidden />
        </IconButton>
      </span>
    </div>
  );
}

/** Links to sessions that say who the client is. */

import { useMemo } from 'react';
import { type SessionView, sessionsListedMax } from '#api/tree/sessions.ts';
import { hexId } from '#base/ids.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { routeHash } from '#renderer/store/route.ts';
import { useCan } from '../../shared/capabilities/use-can.ts';
import { useLastKnown } from '../../shared/commands/use-last-known.ts';
import { useQuery } from '../../shared/commands/use-query.ts';

const refreshMs = 15_000;

/** A session is missing until it has loaded, and if the servers do not list it. `failure` then says why. */
export function useSessionsById(ids: readonly string[]) {
  const only = [...new Set(ids)].sort().slice(0, sessionsListedMax);
  const isEnabled = useCan('sessions') && only.length > 0;
  const { query } = useQuery(
    'session.list',
    { after: null, count: sessionsListedMax, only },
    { everyMs: refreshMs, isEnabled },
  );
  const list = useLastKnown(query.last?.value);
  return {
    sessions: useMemo(() => new Map(list?.sessions.map((session) => [session.id, session])), [list]),
    failure: query.kind === 'failed' ? query.failure : null,
  };
}

/** Shows the client's address and name, or else the id. */
export function SessionLabel({
  id,
  session,
}: {
  readonly id: string;
  readonly session: SessionView | undefined;
}) {
  const t = useTranslate();
  const localize = useLocalize();
  const hasScreen = useCan('sessions');
  if (!hasScreen) return <span className="font-mono text-xs">{hexId(id)}</span>;
  const name = session?.isOwn ? t('sessions.own') : localize(session?.name ?? '');
  return (
    <a
      href={routeHash({ screen: 'sessions', session: hexId(id) })}
      title={`${hexId(id)} ${name}`}
      // A table row has its own action.
      onClick={(event) => event.stopPropagation()}
      className="rounded-sm text-xs text-accent hover:underline"
    >
      <span className="font-mono">
        {session?.client.kind === 'connected' ? session.client.address : hexId(id)}
      </span>
      {name !== '' && ` · ${name}`}
    </a>
  );
}

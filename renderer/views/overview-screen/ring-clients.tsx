/** The clients beside their member. Each keeps its element, so that it is seen to move to another member. */

import { useEffect } from 'react';
import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import { hexId } from '#base/ids.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { clientRoute } from '#renderer/store/clients-route.ts';
import { selectQuery } from '#renderer/store/queries.ts';
import { routeHash } from '#renderer/store/route.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { useQuery } from '../shared/commands/use-query.ts';
import { clientPosition, type MemberPositions } from './ring-geometry.ts';
import { useRovingFocus } from './use-roving-focus.ts';

const pollMs = 500;
const placed =
  'absolute top-0 left-0 -translate-1/2 transition-transform duration-700 motion-reduce:transition-none';

export function RingClients({
  ensemble,
  places,
}: {
  readonly ensemble: EnsembleView;
  readonly places: MemberPositions;
}) {
  const t = useTranslate();
  const localize = useLocalize();
  const groups = useClients(ensemble).filter(({ member }) =>
    ensemble.members.some(({ id }) => id === member),
  );
  const slots = places.layout.labels === 'beside' || places.layout.labels === 'low' ? 7 : 4;
  const shownOf = (total: number) => (total > slots ? slots - 2 : total);
  const styleAt = (member: number, slot: number) => {
    const { x, y } = clientPosition(places.layout, places.at(member), slot);
    return { transform: `translate(${x}px, ${y}px)` };
  };
  // A stable order keeps React from moving the elements in the document, which would cancel their transitions.
  const clients = groups
    .flatMap(({ member, total, clients }) =>
      clients.slice(0, shownOf(total)).map((client, slot) => ({ ...client, member, slot })),
    )
    .sort((a, b) => a.session.localeCompare(b.session));
  const focus = useRovingFocus(clients.map(({ session }) => session));
  return (
    <div {...focus.group}>
      {clients.map(({ session, name, role, isServed, isSlow, member, slot }) => {
        const label = t(isServed ? 'ring.client' : isSlow ? 'ring.clientSlow' : 'ring.clientUnserved', {
          name: localize(name),
          member,
        });
        const served = role === 'application' ? 'bg-accent' : role === 'example' ? 'bg-ok' : 'bg-ink-3';
        return (
          <a
            key={session}
            href={routeHash(clientRoute(hexId(session)))}
            {...focus.item(session)}
            aria-label={label}
            title={label}
            style={styleAt(member, slot)}
            className={classNames(
              placed,
              'z-10 after:absolute after:-inset-1 hover:outline-2 hover:outline-accent',
              role === 'application' || role === 'example' ? 'size-3 rounded-xs' : 'size-2.5 rounded-full',
              isServed ? served : isSlow ? 'bg-warn' : 'border-2 border-bad bg-surface',
            )}
          />
        );
      })}
      {groups
        .filter(({ total }) => total > slots)
        .map(({ member, total, unserved, clients }) => ({
          member,
          total,
          unserved: clients.some((it) => !it.isServed && !it.isSlow) ? unserved : 0,
        }))
        .map(({ member, total, unserved }) => (
          <span
            key={member}
            role="img"
            aria-label={t('ring.clients', { total, unserved, member })}
            title={t('ring.clients', { total, unserved, member })}
            style={styleAt(member, slots - 1.3)}
            className={classNames(placed, 'text-2xs font-medium', unserved > 0 ? 'text-bad' : 'text-ink-2')}
          >
            +{total - shownOf(total)}
          </span>
        ))}
    </div>
  );
}

/** The clients are polled only while some may be without service. Otherwise a change shows in the members' reports. */
function useClients({ members }: EnsembleView) {
  const isChanging = useSelect(
    ({ queries }) =>
      selectQuery(queries, 'account.list', { run: null }).last?.value.at(-1)?.account.endedAtMs === null ||
      selectQuery(queries, 'session.byMember', {}).last?.value.some(({ unserved }) => unserved > 0),
  );
  const { query, refetch } = useQuery('session.byMember', {}, { everyMs: isChanging ? pollMs : null });
  const counts = isChanging
    ? ''
    : members.map(({ report }) => [report?.connections, report?.sessions, report?.ephemerals]).join();
  useEffect(() => {
    if (counts !== '') refetch();
  }, [counts, refetch]);
  return query.last?.value ?? [];
}

/** Session ID, linked to the Sessions screen when that is available. */
import { hexId } from '#base/ids.ts';
import { routeHash } from '#renderer/store/route.ts';
import { useCan } from '../../shared/capabilities/use-can.ts';

export function SessionLink({ session }: { readonly session: string }) {
  const hasSessionsScreen = useCan('sessions');
  if (!hasSessionsScreen) return <span className="font-mono">{hexId(session)}</span>;
  return (
    <a
      href={routeHash({ screen: 'sessions', session })}
      className="rounded-sm font-mono text-accent hover:underline"
    >
      {hexId(session)}
    </a>
  );
}

/** The client that has sent a log entry. */
import type { LogEntryView } from '#api/history/log.ts';
import { hexId } from '#base/ids.ts';
import { ClientLink } from '../../shared/client-display/client-link.tsx';

export function EntryClient({ entry: { session, client } }: { readonly entry: LogEntryView }) {
  return (
    session && <ClientLink client={{ session, name: client ?? hexId(session) }} detail={hexId(session)} />
  );
}

/** Where clients connect with TLS, as a line of `up` and `status`; nothing where it is off. */
import type { EnsembleView } from '../api/ensemble.ts';

export function tlsLines({
  settings,
  members,
}: Pick<EnsembleView, 'settings' | 'members'>): readonly string[] {
  if (settings.clients.tlsPortBase === null) return [];
  const open = members.flatMap(({ report }) =>
    report?.tlsPort == null ? [] : [`127.0.0.1:${report.tlsPort}`],
  );
  const closed = members.filter(({ report }) => report !== null && report.tlsPort === null);
  const problem = `(not open at member ${closed.map(({ id }) => id).join(', ')}: restart it, or see its log for the reason)`;
  const parts = [...(open.length === 0 ? [] : [open.join(',')]), ...(closed.length === 0 ? [] : [problem])];
  return [`tls      ${parts.join('  ')}`];
}

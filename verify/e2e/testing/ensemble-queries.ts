/** Ensemble view queries for end-to-end tests. */
import type { EnsembleView, MemberReport } from '#api/ensemble/ensemble.ts';
import type { Supervisor } from '#app/supervisor.ts';
import { eventually } from '#control/supervisor/testing/test-ensemble.ts';

export function clientPortOf(view: EnsembleView, member: number): number {
  const port = view.members.find(({ id }) => id === member)?.clientPort;
  if (port === undefined) throw new Error(`no member ${member}`);
  return port;
}

export function memberByClientPort(view: EnsembleView, clientPort: number): number {
  const member = view.members.find((candidate) => candidate.clientPort === clientPort);
  if (member === undefined) throw new Error(`no member at port ${clientPort}`);
  return member.id;
}

export function connectionStringFor(view: EnsembleView, members: readonly number[]): string {
  return members.map((id) => `127.0.0.1:${clientPortOf(view, id)}`).join(',');
}

export function leaderOf(view: EnsembleView): number {
  if (view.leader === null) throw new Error('there is no leader');
  return view.leader;
}

export function followersOf(view: EnsembleView): readonly number[] {
  return view.members.map(({ id }) => id).filter((id) => id !== leaderOf(view));
}

export function reportOf(view: EnsembleView, member: number): MemberReport {
  const report = view.members.find(({ id }) => id === member)?.report ?? null;
  if (report === null) throw new Error(`member ${member} has not reported`);
  return report;
}

/** Waits until the ensemble is healthy and all applied indexes match, then returns the digests. */
export async function convergedDigests(supervisor: Supervisor): Promise<readonly string[]> {
  return eventually('all members have the same applied index', () => {
    const view = supervisor.view();
    if (view.health.level !== 'healthy') return null;
    const reports = view.members.map(({ id }) => reportOf(view, id));
    const isSettled = reports.every(({ applied }) => applied === reports[0]?.applied);
    return isSettled && reports.map(({ digest }) => digest);
  });
}

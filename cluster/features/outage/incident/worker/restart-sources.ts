/** Provides a rolling restart with its hosts, its check and the runner. The CLI and the console both start here. */
import { join } from 'node:path';
import type { Outcome } from '../../../../api/errors.ts';
import type { RestartCheck } from '../../../../api/restart-check.ts';
import { assert } from '../../../../base/assert.ts';
import { fail, ok } from '../../../../base/result.ts';
import { type DisplayText, uniqueTexts } from '../../../../i18n/message.ts';
import { incidentErrors, incidentMessages } from '../../../../i18n/messages/incident.en.ts';
import { restartMessages as messages } from '../../../../i18n/messages/restart.en.ts';
import { examineCollections } from '../../diagnosis/worker/diagnose.ts';
import type { Host } from '../../hosts/host.ts';
import { openHosts } from '../../hosts/open-hosts.ts';
import { sourceKey } from '../../hosts/sources.ts';
import { operationsOf } from '../../repair-plan/operations.ts';
import { checkStarts } from '../../runner/check-starts.ts';
import { testCommit } from '../../runner/commit-test.ts';
import { reviewLines, runPhases } from '../../runner/run-phases.ts';
import { hostOf } from '../../runner/step-runner.ts';
import { admitHosts } from '../admit-hosts.ts';
import { removeCopies } from '../restart/restart-incident.ts';
import { type RestartEnvironment, RollingRestart } from '../restart/rolling-restart.ts';
import { checkHosts } from './check-hosts.ts';
import { hostOptions, type Session, type SessionEnd } from './run-on-hosts.ts';

interface RestartRequest extends Pick<RestartEnvironment, 'accept'> {
  readonly sources: readonly string[];
  readonly sudo: boolean;
  readonly onlyChecks?: boolean;
  /** The console reads the saved check instead. */
  readonly show?: (check: RestartCheck) => void;
}

/** Throws `Refusal`. */
export async function restartSources(session: Session, request: RestartRequest): Outcome<SessionEnd> {
  const [{ incident, operator }, { sources, sudo }] = [session, request];
  const opened = await openHosts(sources, hostOptions(session, sudo));
  if (!opened.ok) return opened;
  const [hosts, ids] = [opened.value, opened.value.map(({ id }) => id)];
  const { restart, hosts: before } = incident.state;
  // The same source names another server in another Docker or Kubernetes context.
  const hasBegun = restart !== null && (restart.current !== null || restart.done.length > 0);
  if (hasBegun && before.length > 0 && !before.some((id) => ids.map(sourceKey).includes(sourceKey(id))))
    return fail(incidentErrors.otherServers({ folder: incident.folder, hosts: before.join(', ') }));
  // A check must not keep a recovery from starting.
  if (!request.onlyChecks) {
    const locked = incident.lockServers(ids.map(sourceKey));
    if (!locked.ok) return locked;
    admitHosts(hosts, session, hostOptions(session, sudo));
  }
  incident.update({ hosts: ids, sudo });
  incident.progress.begin();
  operator.report(messages.journal({ folder: incident.folder }));
  for (const context of new Set(hosts.flatMap((host) => host.context ?? [])))
    operator.report(incidentMessages.context({ context }));
  const environment = environmentOf(session, hosts, request);
  const paused: DisplayText[] = [];
  try {
    if (!request.onlyChecks) return ok({ ...(await new RollingRestart(environment).run()), paused });
    const checked = await environment.check();
    const ending = { outcome: 'planned', texts: [], paused } as const;
    incident.progress.end(ending);
    return checked.ok ? ok(ending) : checked;
  } finally {
    for (const host of hosts) paused.push(...(await host.release()));
    for (const text of uniqueTexts(paused)) environment.warn(text);
    removeCopies(incident);
  }
}

function environmentOf(
  session: Session,
  hosts: readonly Host[],
  { sources, accept, show }: RestartRequest,
): RestartEnvironment {
  const { incident, operator } = session;
  return {
    ...session,
    accept,
    checkStarts: (actions) => checkStarts(actions, hosts),
    show: (check) => show?.(check),
    check() {
      incident.progress.update({ activity: messages.checking });
      return checkHosts(hosts, {
        ...session,
        ...incident.nextCollection(),
        sources,
        home: join(incident.folder, '../..'),
      });
    },
    report(text) {
      operator.report(text);
      incident.progress.update({ activity: text }, text);
    },
    warn(text) {
      operator.report(text);
      incident.progress.notify(text);
    },
    async approve(text, actions, context) {
      const commands = operationsOf(actions, context).flatMap((it) =>
        reviewLines({ ...it, checks: [] }, hostOf(it.target, hosts)),
      );
      return (await operator.approve({ name: 'rejoin', text }, commands)) === true;
    },
    run: (actions, context) =>
      runPhases([{ name: 'rejoin', text: messages.title, actions, expected: [] }], context, {
        ...session,
        hosts,
        // The person has approved the whole restart.
        operator: { approve: async () => true, request: (texts) => operator.request(texts) },
        examineCollections,
        runMuster: () => Promise.reject(new Error('a restart changes no data')),
      }),
    async testCommit(member) {
      const host = hostOf(member, hosts);
      assert(host !== undefined, 'an unnamed server is not safe to restart');
      const result = await testCommit({ ...session, host, site: member.site });
      return result.kind === 'untested' ? result.reason : result.kind === 'stalled' ? messages.stalled : null;
    },
  };
}

/** Provides a rolling restart with its hosts, its check and the runner. The CLI and the console both start here. */

import { join } from 'node:path';
import type { Outcome } from '#api/errors.ts';
import type { RestartCheck } from '#api/outage/restart-check.ts';
import { ok } from '#base/result.ts';
import { examineCollections } from '#features/production/outage/diagnosis/worker/diagnose.ts';
import { ProgramRunner } from '#features/production/outage/hosts/program-runner.ts';
import type { RestartEnd } from '#features/production/outage/incident/restart/restart-ending.ts';
import type { RestartEnvironment } from '#features/production/outage/incident/restart/restart-environment.ts';
import { keepCopies, removeCopies } from '#features/production/outage/incident/restart/restart-incident.ts';
import { RollingRestart } from '#features/production/outage/incident/restart/rolling-restart.ts';
import { operationsOf } from '#features/production/outage/repair-plan/operations.ts';
import type { Member } from '#features/production/outage/repair-plan/situation.ts';
import { checkStarts } from '#features/production/outage/runner/check-starts.ts';
import { probeAccess } from '#features/production/outage/runner/client-access.ts';
import { sampleSockets } from '#features/production/outage/runner/client-sockets.ts';
import { testCommit } from '#features/production/outage/runner/commit-test.ts';
import type { RunnerEnvironment } from '#features/production/outage/runner/environment.ts';
import { isReachableFrom } from '#features/production/outage/runner/member-client.ts';
import { reviewLines, runPhases } from '#features/production/outage/runner/run-phases.ts';
import { hostOf, namedHost, refreshMembers } from '#features/production/outage/runner/step-runner.ts';
import { stopUnloaded } from '#features/production/outage/runner/stop-unloaded.ts';
import { restartMessages as messages } from '#i18n/messages/restart.en.ts';
import { checkHosts } from './check-hosts.ts';
import { type EnteredHosts, type Entry, enterHosts } from './enter-hosts.ts';
import { hostOptions, type Session, type SessionEnd, showActivity, showNotice } from './session.ts';

interface RestartRequest extends Entry, Pick<RestartEnvironment, 'accept' | 'selection'> {
  readonly purpose: 'restart' | 'check';
  /** The console reads the saved check instead. */
  readonly show?: (check: RestartCheck) => void;
}

/** Throws `Refusal`. */
export function restartSources(session: Session, request: RestartRequest): Outcome<SessionEnd> {
  const { incident } = session;
  return enterHosts<RestartEnd>(session, request, async (entered) => {
    const environment = environmentOf(session, entered, request);
    try {
      if (request.purpose === 'restart') return ok(await new RollingRestart(environment).run());
      const checked = await environment.check([]);
      const ending = { outcome: 'planned', texts: [] } as const;
      incident.progress.end(ending);
      return checked.ok ? ok(ending) : checked;
    } finally {
      removeCopies(incident);
    }
  });
}

function environmentOf(
  session: Session,
  { hosts, interruption }: EnteredHosts,
  { sources, sudo, accept, selection, show }: RestartRequest,
): RestartEnvironment {
  const { incident, operator } = session;
  const runner: RunnerEnvironment = {
    ...session,
    hosts,
    areStartsChecked: true,
    // The person has approved the whole restart.
    operator: {
      approve: async () => true,
      request: (texts) => operator.request(texts),
      report: (text) => showNotice(session, text),
    },
    examineCollections,
    runMuster: () => Promise.reject(new Error('a restart changes no data')),
  };
  const addressOf = (member: Member) => ({ ...session, host: namedHost(member, hosts), site: member.site });
  return {
    ...session,
    interruption,
    accept,
    selection,
    checkStarts: (actions) => checkStarts(actions, hosts),
    show: (check) => show?.(check),
    check(skipped) {
      showActivity(session, messages.checking);
      return checkHosts(
        hosts.filter(({ name }) => !skipped.includes(name)),
        {
          ...session,
          ...incident.nextCollection(),
          sources,
          runner: new ProgramRunner(hostOptions(session, sudo)),
          home: join(incident.folder, '../..'),
          withTrial: !selection.withoutTrial,
        },
      );
    },
    async isReachable(member, peers) {
      const host = hostOf(peers[0], hosts);
      return host && isReachableFrom({ ...session, host, site: member.site });
    },
    report(text) {
      operator.report(text);
      incident.progress.update({ activity: text }, text);
    },
    warn: (text) => showNotice(session, text),
    async approve(text, actions, context) {
      const commands = operationsOf(actions, context).flatMap((it) =>
        reviewLines({ ...it, checks: [] }, hostOf(it.target, hosts)),
      );
      return (await operator.approve({ name: 'rejoin', text }, commands)) === true;
    },
    run: (actions, context, control) =>
      runPhases([{ name: 'rejoin', text: messages.title, actions, expected: [] }], context, {
        ...runner,
        ...control,
      }),
    async stopUnloaded(member, context) {
      const texts = await stopUnloaded([member], context, { ...runner, signal: interruption.signal });
      return [keepCopies(incident, member), ...texts];
    },
    sampleSockets: (member, seconds) => sampleSockets(namedHost(member, hosts), member.site, seconds),
    refresh: (members) => refreshMembers(runner, members),
    probeAccess: (member) => probeAccess(addressOf(member)),
    async testCommit(member) {
      const result = await testCommit(addressOf(member));
      return result.kind === 'untested' ? result.reason : result.kind === 'stalled' ? messages.stalled : null;
    },
  };
}

/** Provides a recovery with its hosts, its diagnosis and its local commands. The CLI and the console both start here. */

import { execFile } from 'node:child_process';
import { join } from 'node:path';
import type { Outcome } from '#api/errors.ts';
import { ok } from '#base/result.ts';
import { secretEnvironment } from '#control/supervisor/secret-environment.ts';
import { examineCollections, examinePaths } from '#features/production/outage/diagnosis/worker/diagnose.ts';
import { collectHosts } from '#features/production/outage/hosts/collect-hosts.ts';
import type { CommandResult } from '#features/production/outage/hosts/host.ts';
import { ProgramRunner } from '#features/production/outage/hosts/program-runner.ts';
import { collectForStart } from '#features/production/outage/incident/collect-for-start.ts';
import { withCollectedZxids } from '#features/production/outage/incident/collected-zxids.ts';
import { withIncidentObservations } from '#features/production/outage/incident/connection-observations.ts';
import { leftoverFolderOf, withLeftovers } from '#features/production/outage/incident/judge-leftovers.ts';
import { localEnsembleOf } from '#features/production/outage/incident/local-ensemble.ts';
import { withBackupOffer, withdrawBackupOffer } from '#features/production/outage/incident/offer-backup.ts';
import type {
  RecoveryEnd,
  RecoveryEnvironment,
} from '#features/production/outage/incident/recovery-environment.ts';
import { RecoveryRun } from '#features/production/outage/incident/recovery-run.ts';
import { withSavedDoubts } from '#features/production/outage/incident/saved-doubts.ts';
import { withConnection } from '#features/production/outage/incident/use-connection.ts';
import { probeAccess } from '#features/production/outage/runner/client-access.ts';
import { testCommit } from '#features/production/outage/runner/commit-test.ts';
import { readServedList } from '#features/production/outage/runner/read-served-list.ts';
import { namedHost } from '#features/production/outage/runner/step-runner.ts';
import { copiesMessages } from '#i18n/messages/copies.en.ts';
import { incidentMessages as messages } from '#i18n/messages/incident.en.ts';
import { type EnteredHosts, enterHosts } from './enter-hosts.ts';
import { judgeStarts } from './judge-starts.ts';
import { withRunningLists } from './running-lists.ts';
import { hostOptions, type Session, type SessionEnd, showActivity, showNotice } from './session.ts';

const commandTimeoutMs = 6 * 3_600_000;
const progressPeriodMs = 1_000;
const outputLengthMax = 8_000;

/** Throws `Refusal`. */
export function recoverSources(
  session: Session,
  sources: readonly string[],
  sudo: boolean,
): Outcome<SessionEnd> {
  const { incident, operator } = session;
  const introduction = incident.state.hosts.length > 0 ? messages.continuing : messages.opened;
  return enterHosts(session, { sources, sudo, purpose: 'recovery' }, async (entered) => {
    operator.report(introduction({ folder: incident.folder }));
    const { without = [] } = incident.state.choices;
    if (without.length > 0 && session.choices.without === undefined)
      operator.report(messages.savedWithout({ ids: without.join(', ') }));
    incident.update({ sources: [...sources], restart: null });
    withdrawBackupOffer(incident);
    const offer = { incident, operator, hosts: entered.hosts, home: join(incident.folder, '../..') };
    const examine = withRunningLists(
      withConnection(examinerOf(session), { ...session, ...offer }),
      entered.hosts,
      session,
    );
    const withBackups = session.ignoresBackups ? examine : withBackupOffer(examine, offer);
    const withZxids = withCollectedZxids(withBackups, offer);
    // The user of a local ensemble resets and restores it on purpose.
    if (localEnsembleOf(sources) !== null) return ok(await runOnHosts(session, entered, withZxids));
    const observing = await withIncidentObservations(withZxids, {
      ...session,
      reach: { hosts: entered.hosts, runner: new ProgramRunner(hostOptions(session, sudo)) },
      notify: (text) => showNotice(session, text),
    });
    return ok(await runOnHosts(session, entered, observing));
  });
}

function examinerOf(session: Session): RecoveryEnvironment['examine'] {
  return (folder, choices) => {
    showActivity(session, messages.comparing);
    let shownAtMs = performance.now();
    return examinePaths([folder], {
      ...choices,
      temporaryFolder: session.incident.folder,
      signal: session.signal,
      onDataProgress({ step, fraction }) {
        if (fraction === null || performance.now() - shownAtMs < progressPeriodMs) return;
        shownAtMs = performance.now();
        const text = step === 'reading' ? copiesMessages.checkingFiles : copiesMessages.checkingTree;
        showActivity(session, text({ percent: Math.floor(fraction * 100) }));
      },
    });
  };
}

export function runOnHosts(
  session: Session,
  { hosts, interruption }: EnteredHosts,
  examine = examinerOf(session),
): Promise<RecoveryEnd> {
  const { incident } = session;
  return new RecoveryRun({
    ...session,
    hosts,
    interruption,
    collect: async (request) =>
      (
        await collectHosts(hosts, {
          ...request,
          withData: true,
          leftoverFolder: leftoverFolderOf(incident),
          without: session.choices.without ?? incident.state.choices.without,
        })
      ).map(({ error }) => error),
    ...(!session.needsAllData && { collectForStart: (request) => collectForStart(hosts, request) }),
    testCommit(host, site) {
      showActivity(session, messages.testingCommit);
      return testCommit({ ...session, host, site });
    },
    probeAccess: (member) => probeAccess({ ...session, host: namedHost(member, hosts), site: member.site }),
    readServedList: (host, site) => readServedList({ ...session, host, site }),
    judgeStarts: (examined) => judgeStarts(session, hosts, examined),
    examine: withLeftovers(withSavedDoubts(examine, incident), {
      incident,
      notify: (text) => showNotice(session, text),
    }),
    examineCollections,
    runMuster: (words, added) =>
      runMuster(words, { ...session, variables: { ...session.variables, ...added } }),
  }).run();
}

async function runMuster(
  words: readonly string[],
  { incident, signal, command, variables }: Session,
): Promise<CommandResult> {
  const [program = '', ...first] = command;
  const result = await new Promise<CommandResult>((done) => {
    // A relayed connection includes the login of `ssh` or `kubectl`.
    const env = { MUSTER_SESSION_TIMEOUT: '150', ...process.env, ...secretEnvironment(), ...variables };
    const settings = { env, cwd: incident.folder, signal, timeout: commandTimeoutMs, maxBuffer: 2 ** 26 };
    const child = execFile(program, [...first, ...words], settings, (error, stdout, stderr) =>
      done({
        exitCode: child.exitCode,
        output: (`${stdout}${stderr}` || (error?.message ?? '')).slice(-outputLengthMax),
      }),
    );
    child.stdin?.end();
  });
  incident.record('command', { command: ['muster', ...words], ...result });
  return result;
}

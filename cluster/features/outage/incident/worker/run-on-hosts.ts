/** Provides a recovery with its hosts, its diagnosis and its local commands. The CLI and the console both start here. */

import { execFile } from 'node:child_process';
import { setMaxListeners } from 'node:events';
import { join } from 'node:path';
import type { Outcome } from '../../../../api/errors.ts';
import { fail, ok } from '../../../../base/result.ts';
import { secretEnvironment } from '../../../../control/supervisor/secret-environment.ts';
import { type DisplayText, uniqueTexts } from '../../../../i18n/message.ts';
import { copiesMessages } from '../../../../i18n/messages/copies.en.ts';
import { incidentErrors, incidentMessages as messages } from '../../../../i18n/messages/incident.en.ts';
import { examineCollections, examinePaths } from '../../diagnosis/worker/diagnose.ts';
import { collectHosts } from '../../hosts/collect-hosts.ts';
import type { CommandResult, Host, HostOptions } from '../../hosts/host.ts';
import { sourceKey } from '../../hosts/sources.ts';
import { testCommit } from '../../runner/commit-test.ts';
import { admitHosts, type Protection } from '../admit-hosts.ts';
import { collectForStart } from '../collect-for-start.ts';
import { withBackupOffer, withdrawBackupOffer } from '../offer-backup.ts';
import {
  type RecoveryEnd,
  type RecoveryEnvironment,
  type RecoveryOperator,
  RecoveryRun,
} from '../recovery-run.ts';
import { withConnection } from '../use-connection.ts';
import { withHosts } from './with-hosts.ts';

export interface SessionOperator extends RecoveryOperator {
  /** Asks before a container or pod is created. */
  allow(question: DisplayText): Promise<boolean>;
}

export interface Session
  extends Omit<
    RecoveryEnvironment,
    'hosts' | 'collect' | 'examine' | 'examineCollections' | 'runMuster' | 'testCommit'
  > {
  readonly operator: SessionOperator;
  /** The program and the arguments that run `muster`, and its additional environment. */
  readonly command: readonly string[];
  readonly variables?: Readonly<Record<string, string>>;
  /** Plans without the backups that Muster has taken of these servers. */
  readonly ignoresBackups?: boolean;
  readonly protection?: Protection | undefined;
  /** The console charts and rehearses the data of every server, also if the plan needs less. */
  readonly needsAllData?: boolean;
  readonly onProgress?: (text: DisplayText) => void;
}

/** `paused` is what remains paused or created on the platform. */
export type SessionEnd = RecoveryEnd & { readonly paused: readonly DisplayText[] };

const commandTimeoutMs = 6 * 3_600_000;
const progressPeriodMs = 1_000;
const outputLengthMax = 8_000;

function showActivity({ incident, onProgress }: Session, activity: DisplayText): void {
  incident.progress.update({ activity });
  onProgress?.(activity);
}

export function hostOptions(session: Session, sudo: boolean): HostOptions {
  const { incident, operator, signal } = session;
  setMaxListeners(0, signal);
  return {
    sudo,
    signal,
    allowHelper: (question) => operator.allow(question),
    memory: {
      get: (key) => incident.state.platform[key],
      set(key, value) {
        const { [key]: _replaced, ...others } = incident.state.platform;
        incident.update({ platform: value === undefined ? others : { ...others, [key]: value } });
      },
    },
    onCommand: (command, result) => incident.record('command', { command, ...result }),
    onProgress: (text) => showActivity(session, text),
    onNotice(text) {
      operator.report(text);
      incident.progress.notify(text);
    },
  };
}

/** `sources` come from the person, and never from the incident's folder. Throws `Refusal`. */
export function recoverSources(
  session: Session,
  sources: readonly string[],
  sudo: boolean,
): Outcome<SessionEnd> {
  return withHosts({ sources, incident: session.incident.id }, hostOptions(session, sudo), (hosts) =>
    recoverHosts(session, hosts, { sources, sudo }),
  );
}

async function recoverHosts(
  session: Session,
  hosts: readonly Host[],
  { sources, sudo }: { readonly sources: readonly string[]; readonly sudo: boolean },
): Outcome<SessionEnd> {
  const { incident, operator } = session;
  const ids = hosts.map(({ id }) => id);
  const before = incident.state.hosts;
  if (before.length > 0 && !before.some((id) => ids.map(sourceKey).includes(sourceKey(id))))
    return fail(incidentErrors.otherServers({ folder: incident.folder, hosts: before.join(', ') }));
  const locked = incident.lockServers(ids.map(sourceKey));
  if (!locked.ok) return locked;
  admitHosts(
    hosts,
    { ...session, isNew: incident.progress.value.latest === null },
    hostOptions(session, sudo),
  );
  operator.report((before.length > 0 ? messages.continuing : messages.opened)({ folder: incident.folder }));
  for (const context of new Set(hosts.flatMap((host) => host.context ?? [])))
    operator.report(messages.context({ context }));
  const { without = [] } = incident.state.choices;
  if (without.length > 0 && session.choices.without === undefined)
    operator.report(messages.savedWithout({ ids: without.join(', ') }));
  incident.update({ hosts: ids, sources: [...sources], sudo, restart: null });
  incident.progress.begin();
  withdrawBackupOffer(incident);
  const offer = { incident, operator, hosts, home: join(incident.folder, '../..') };
  const examine = withConnection(examinerOf(session), { ...session, ...offer });
  return ok(
    await runOnHosts(session, hosts, session.ignoresBackups ? examine : withBackupOffer(examine, offer)),
  );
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

export async function runOnHosts(
  session: Session,
  hosts: readonly Host[],
  examine = examinerOf(session),
): Promise<SessionEnd> {
  const { incident, operator } = session;
  const run = new RecoveryRun({
    ...session,
    hosts,
    collect: async (request) =>
      (
        await collectHosts(hosts, {
          ...request,
          withData: true,
          without: session.choices.without ?? incident.state.choices.without,
        })
      ).map(({ error }) => error),
    ...(!session.needsAllData && { collectForStart: (request) => collectForStart(hosts, request) }),
    testCommit(host, site) {
      showActivity(session, messages.testingCommit);
      return testCommit({ ...session, host, site });
    },
    examine,
    examineCollections,
    runMuster: (words, added) =>
      runMuster(words, { ...session, variables: { ...session.variables, ...added } }),
  });
  const paused: DisplayText[] = [];
  try {
    return { ...(await run.run()), paused };
  } finally {
    for (const host of hosts) paused.push(...(await host.release()));
    for (const text of uniqueTexts(paused)) {
      operator.report(text);
      incident.progress.notify(text);
    }
  }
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

/** `status`: prints cluster health and the state of each member. */

import type { Command } from 'commander';
import { engineTerms, unresponsiveAfterMs } from '#api/engine/engine-terms.ts';
import { defaultEngine, engineTitles } from '#api/engine/engines.ts';
import type { EnsembleChange } from '#api/ensemble/changes.ts';
import type { EnsembleView, MemberReport, MemberView } from '#api/ensemble/ensemble.ts';
import { findingText, lacksLeader } from '#api/findings/findings.ts';
import type { Health } from '#api/findings/health.ts';
import { hasSilentLeader } from '#api/findings/tolerance.ts';
import { areClientsFailing } from '#api/workload/client-failures.ts';
import { unreachable } from '#base/assert.ts';
import { ok, type Result } from '#base/result.ts';
import type { Instance } from '#control/console-server/instance-file.ts';
import { changeTitle, progressText, stepText, unfinishedText } from '../member/membership-text.ts';
import type { InstanceClient } from '../shared/instance-client.ts';
import { type TargetOptions, withTarget, withTargetOptions } from '../shared/instance-connection.ts';
import { type CliFailure, formatOf, printResult } from '../shared/outcome.ts';
import { fitTable } from '../shared/table.ts';
import { muster, shown } from '../shared/wording.ts';
import { loginLines } from './login-lines.ts';
import { unresponsiveSentence } from './status-remote.ts';
import { tlsLines } from './tls-line.ts';

export function addStatusCommand(program: Command): void {
  withTargetOptions(program.command('status'))
    .description('show the members, their roles and the health of the ensemble')
    .addHelpText(
      'after',
      `\nExamples:\n  $ ${muster()} status --json | jq .ensemble.leader\n  $ ${muster()} status --connection zk1:2181,zk2:2181,zk3:2181`,
    )
    .action(async (options: TargetOptions) => {
      await withTarget(options, async ({ instance, send, connection }) => {
        if (connection !== null) {
          const status = await send('remote.read', {});
          if (!status.ok) return status;
          const { remoteStatusText } = await import('./status-remote.ts');
          const { name, servers, environment } = connection;
          printResult(formatOf(options), {
            human: remoteStatusText(status.value, servers),
            json: { connection: { name, servers, environment }, ensemble: status.value },
          });
          return ok(null);
        }
        const ensemble = await send('ensemble.read', {});
        if (!ensemble.ok) return ensemble;
        const clients = await readClientState(send);
        if (!clients.ok) return clients;
        const login = await send('rehearsal.login', {});
        if (!login.ok) return login;
        const { pid, dataFolder, startedAtMs } = instance;
        const console = consoleAddress(instance);
        printResult(formatOf(options), {
          human: [
            statusText(instance, { ensemble: ensemble.value, nowMs: Date.now(), clients: clients.value }),
            ...loginLines(login.value, ensemble.value.connect),
          ].join('\n'),
          json: {
            instance: {
              pid,
              dataFolder,
              connect: ensemble.value.connect,
              console,
              startedAtMs,
              ...(login.value && { login: login.value }),
            },
            ensemble: ensemble.value,
          },
        });
        return ok(null);
      });
    });
}

export function consoleAddress({ url, token }: Pick<Instance, 'url' | 'token'>): string {
  return `${url}#token=${token}`;
}

function statusText(
  instance: Instance,
  {
    ensemble,
    nowMs,
    clients,
  }: { readonly ensemble: EnsembleView; readonly nowMs: number; readonly clients: ClientState },
): string {
  return [
    healthSentence(ensemble.health, clients),
    ...ensemble.health.reasons.map((reason) => `  ${shown(findingText(reason, ensemble.engine))}`),
    ...(ensemble.unassisted === true && ensemble.health.level === 'degraded'
      ? ['  The findings are withheld in an unassisted drill.']
      : []),
    ...ensemble.autopilot.needsPerson.map(({ what }) => `Autopilot needs an operator: ${shown(what)}`),
    '',
    memberTable(ensemble, nowMs),
    '',
    ...changeLines(ensemble.change),
    ...engineLines(ensemble),
    `connect  ${ensemble.connect}`,
    ...tlsLines(ensemble),
    `console  ${consoleAddress(instance)}`,
    `data     ${instance.dataFolder}`,
  ].join('\n');
}

export interface ClientState {
  readonly areClientsFailing: boolean;
}

export async function readClientState(
  send: InstanceClient['send'],
): Promise<Result<ClientState, CliFailure>> {
  const workload = await send('workload.read', {});
  return workload.ok ? ok({ areClientsFailing: areClientsFailing(workload.value) }) : workload;
}

export function healthSentence(health: Health, { areClientsFailing = false } = {}): string {
  const { level, working, total, tolerance } = health;
  if (health.unresponsive) return unresponsiveSentence(health.unresponsive, total);
  if (lacksLeader(health)) return 'No leader: writes wait until one is elected.';
  const count = `${working} of ${total} voters available`;
  switch (level) {
    case 'healthy':
    case 'degraded': {
      if (hasSilentLeader(health.reasons)) return `Degraded: ${count}, but the leader does not respond.`;
      if (areClientsFailing) return `Clients failing: ${count}, but requests of the workload fail.`;
      const margin = `can tolerate ${tolerance} ${tolerance === 1 ? 'failure' : 'failures'}`;
      return `${level === 'healthy' ? 'Healthy' : 'Degraded'}: ${count}, ${margin}.`;
    }
    case 'noQuorum':
      return `No quorum: ${count}, writes wait or fail.`;
    case 'stopped':
      return 'Stopped: no member is running.';
    default:
      return unreachable(level);
  }
}

/** Describes a running, failed or interrupted membership change. */
function changeLines(change: EnsembleChange | null): readonly string[] {
  if (change?.state === 'running') {
    const progress = change.progress === null ? '' : ` (${progressText(change.progress)})`;
    return [`${changeTitle(change)}: ${stepText(change.step)}${progress}`, ''];
  }
  if (change?.state === 'failed' || change?.state === 'interrupted') return [unfinishedText(change), ''];
  return [];
}

/** Empty for an embedded engine. */
export function engineLines({ engine, engineVersion }: EnsembleView): readonly string[] {
  return engine === defaultEngine
    ? []
    : [`engine   ${engineTitles[engine]} ${engineVersion ?? ''}`.trimEnd()];
}

function memberTable({ engine, members }: EnsembleView, nowMs: number): string {
  const terms = engineTerms[engine];
  const reported =
    (format: (report: MemberReport, member: MemberView) => string | null) => (member: MemberView) => {
      const isUp = member.process.kind === 'up' || member.process.kind === 'paused';
      return (isUp && member.report !== null ? format(member.report, member) : null) ?? '-';
    };
  const columns: readonly (readonly [string, ((member: MemberView) => string) | null])[] = [
    ['member', ({ id }) => String(id)],
    ['status', terms.statusOf],
    ['process', processText],
    ['pid', ({ process }) => ('pid' in process ? String(process.pid) : '-')],
    ['port', ({ clientPort }) => String(clientPort)],
    ['admin', terms.hasAdminPort ? ({ adminPort }) => String(adminPort) : null],
    ['role', reported((_report, member) => (isSilent(member, nowMs) ? 'unknown' : terms.roleOf(member)))],
    [terms.term, reported(({ term }) => String(term))],
    [terms.commit, terms.hasCommitIndex ? reported(({ commit }) => String(commit)) : null],
    [terms.position, reported(({ applied }) => terms.formatPosition(applied))],
    [
      'updated',
      reported((_report, { reportedAtMs }) => `${Math.max(0, nowMs - (reportedAtMs ?? nowMs))} ms ago`),
    ],
  ];
  const shown = columns.flatMap(([heading, cell]) => (cell === null ? [] : [{ heading, cell }]));
  const rows = members.map((member) => shown.map(({ cell }) => cell(member)));
  return fitTable([shown.map(({ heading }) => heading), ...rows], ['admin', 'pid', 'updated', 'commit']);
}

/** Whether the member's last report is too old for its role to be trusted. */
function isSilent({ reportedAtMs }: MemberView, nowMs: number): boolean {
  return nowMs - (reportedAtMs ?? nowMs) > unresponsiveAfterMs;
}

function processText({ process }: MemberView): string {
  if (process.kind !== 'crashed') return process.kind;
  return process.exitCode === null && process.signal === null && process.code === null ? 'down' : 'crashed';
}

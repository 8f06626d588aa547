/** Formats the startup output of `up`. */

import type { CopyLogin } from '#api/copy-login.ts';
import { unavailableReason } from '#api/engine/engine-capabilities.ts';
import { engineTerms } from '#api/engine/engine-terms.ts';
import type { EnsembleView, MemberView } from '#api/ensemble/ensemble.ts';
import { table } from '../shared/table.ts';
import { muster, shown } from '../shared/wording.ts';
import { loginLines } from './login-lines.ts';
import { engineLines } from './status.ts';
import { tlsLines } from './tls-line.ts';

export interface InstanceLocation {
  readonly address: string;
  readonly dataFolder: string;
  readonly login: CopyLogin | null;
}

/** The JSON line for scripts. `ready` is false if automatic elections produced no leader. */
export function readyLine(view: EnsembleView, { address, login }: InstanceLocation): string {
  const members = view.members.map((member) => ({
    id: member.id,
    pid: pidOf(member),
    clientPort: member.clientPort,
    adminPort: member.adminPort,
    role: member.report?.role ?? null,
  }));
  return JSON.stringify({
    ready: view.leader !== null || isManual(view),
    connect: view.connect,
    console: address,
    ...(login && { login }),
    members,
  });
}

export function readyBlock(view: EnsembleView, { address, dataFolder, login }: InstanceLocation): string {
  const { hasAdminPort, roleOf } = engineTerms[view.engine];
  const rows = view.members.map((member) => [
    String(member.id),
    String(pidOf(member) ?? '-'),
    String(member.clientPort),
    String(member.peerPort),
    hasAdminPort ? String(member.adminPort) : '-',
    roleOf(member) ?? '-',
  ]);
  return [
    ...titleLines(view),
    '',
    table([['member', 'pid', 'client port', 'peer port', 'admin port', 'role'], ...rows]),
    '',
    ...engineLines(view),
    `connect  ${view.connect}`,
    ...tlsLines(view),
    `console  ${address}`,
    `data     ${dataFolder}`,
    ...loginLines(login, view.connect),
    '',
    'Ctrl-C stops everything. In another terminal:',
    `  ${muster()} status`,
    ...(unavailableReason(view.engine, 'serverFiles') === null ? [`  ${muster()} server shell 1`] : []),
    `  ${muster()} --help`,
  ].join('\n');
}

function titleLines(view: EnsembleView): readonly string[] {
  const { leader, members, health } = view;
  const working = `${health.working} of ${health.total} voters available`;
  if (leader !== null) return [`Muster is ready: ${working}, member ${leader} is the leader.`];
  if (isManual(view))
    return [
      `Muster is ready. Elections are manual, so there is no leader yet. Elect one: ${muster()} campaign ${members[0]?.id ?? 1}`,
    ];
  return [
    `Muster is running without a leader: ${working}.`,
    ...members.flatMap(({ id, process }) =>
      process.kind === 'crashed' && process.reason !== null
        ? [`  member ${id}: ${shown(process.reason)}`]
        : [],
    ),
    `Check whether recovery is needed: ${muster()} recover`,
  ];
}

function isManual({ settings }: EnsembleView): boolean {
  return settings.elections === 'manual';
}

function pidOf(member: MemberView): number | null {
  return 'pid' in member.process ? member.process.pid : null;
}

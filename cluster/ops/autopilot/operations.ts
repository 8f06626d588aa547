/** Executes autopilot actions through the same services as operator commands. */
import type { ApiError } from '../../api/errors.ts';
import { unreachable } from '../../base/assert.ts';
import { type DisplayText, termText } from '../../base/i18n/message.ts';
import { autopilotMessages } from '../../base/i18n/messages/autopilot.en.ts';
import { fail, ok, type Result } from '../../base/result.ts';
import { isDirectoryLost } from '../../supervisor/data-folder.ts';
import { notRecorded, unknownMember } from '../../supervisor/failures.ts';
import { requestOf } from '../../supervisor/member-asks.ts';
import type { BackupService } from '../backup/backup-service.ts';
import { act as ask } from '../membership/actions.ts';
import type { Changes } from '../membership/changes.ts';
import { type ChangeEnvironment, nextLook } from '../membership/environment.ts';
import type { SettingsService } from '../settings/settings-service.ts';
import { usualSchedule } from './policies/backups.ts';
import { awayMs } from './policies/disks.ts';
import type { Act } from './situation.ts';

export interface Operations extends ChangeEnvironment {
  readonly changes: Changes;
  readonly settings: SettingsService;
  readonly backups: BackupService;
}

export async function carryOut(operations: Operations, act: Act): Promise<Result<unknown, ApiError>> {
  if (act.kind === 'readOnly') return serveReadOnly(operations, act.mode);
  if (act.member === null) return lookAfterBackups(operations.backups, act.kind);
  const { memberProcesses, ensembleStore, changes } = operations;
  const member = memberProcesses.get(act.member);
  if (member === null) return fail(unknownMember(act.member));
  switch (act.kind) {
    case 'start':
      // The directory may have just disappeared, and in a drill no other safeguard stops an empty voter.
      if (isDirectoryLost(ensembleStore.path, act.member)) return ok(null);
      return member.start();
    case 'resume':
      return member.resume();
    case 'restart':
      return member.restart();
    case 'transfer':
      return ask(operations, { kind: 'transfer', to: act.to });
    case 'replace': {
      const begun = await changes.beginSoon({ kind: 'replace', member: act.member }, 'autopilot');
      return begun.ok ? untilEnded(operations) : begun;
    }
    case 'continue': {
      const begun = changes.resume();
      return begun.ok ? untilEnded(operations) : begun;
    }
    case 'sendClientsAway':
      return requestOf(member, { kind: 'sendClientsAway', forMs: awayMs });
    case 'letClientsBack':
      return requestOf(member, { kind: 'sendClientsAway', forMs: 0 });
    default:
      return unreachable(act);
  }
}

/** Persists `readOnlyUntilRoom` before changing the setting, so that a later supervisor can revert it. */
async function serveReadOnly(
  { ensembleStore, settings }: Operations,
  mode: 'on' | 'off',
): Promise<Result<null, ApiError>> {
  const noted = mode === 'on' ? ensembleStore.update({ readOnlyUntilRoom: true }) : ok(null);
  if (!noted.ok) return fail(notRecorded(noted.error));
  const changed = await settings.change({ clients: { readOnlyMode: mode } });
  if (!changed.ok || mode === 'on') return changed;
  const done = ensembleStore.update({ readOnlyUntilRoom: false });
  return done.ok ? done : fail(notRecorded(done.error));
}

async function lookAfterBackups(
  backups: BackupService,
  kind: Exclude<Extract<Act, { readonly member: null }>['kind'], 'readOnly'>,
): Promise<Result<unknown, ApiError>> {
  switch (kind) {
    case 'scheduleBackups':
      return backups.schedule(usualSchedule);
    case 'takeBackup':
      return backups.take({ why: 'scheduled' });
    case 'verifyBackup': {
      const list = await backups.list();
      const newest = list.ok ? list.value.backups.at(-1) : undefined;
      return newest === undefined ? list : backups.verify(newest.name);
    }
    default:
      return unreachable(kind);
  }
}

/** Needs no timeout, because each step of a change has its own. */
async function untilEnded(operations: Operations): Promise<Result<null, ApiError>> {
  const { changes } = operations;
  while (changes.current?.state === 'running' && !operations.isClosing()) await nextLook(operations);
  const error = changes.current?.error ?? null;
  return error === null ? ok(null) : fail(error);
}

export function actText(act: Act): DisplayText {
  switch (act.kind) {
    case 'start':
    case 'resume':
    case 'restart':
    case 'replace':
      return autopilotMessages.memberAction({ action: termText(act.kind), member: act.member });
    case 'transfer':
      return autopilotMessages.transferLeadership({ member: act.member, to: act.to });
    case 'continue':
      return autopilotMessages.continueReplacement({ member: act.member });
    case 'sendClientsAway':
      return autopilotMessages.drainClients({ member: act.member });
    case 'letClientsBack':
      return autopilotMessages.acceptClients({ member: act.member });
    case 'readOnly':
      return autopilotMessages.setReadOnlyMode({ mode: termText(act.mode) });
    case 'scheduleBackups':
      return autopilotMessages.scheduleBackups;
    case 'takeBackup':
      return autopilotMessages.takeBackup;
    case 'verifyBackup':
      return autopilotMessages.verifyLatestBackup;
    default:
      return unreachable(act);
  }
}

/** Executes autopilot actions through the same services as operator commands. */

import type { ApiError } from '#api/errors.ts';
import { unreachable } from '#base/assert.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { isDirectoryLost } from '#control/supervisor/data-folder.ts';
import { type ChangeEnvironment, nextChangeOrPoll } from '#control/supervisor/environment.ts';
import { recordSaveFailed } from '#control/supervisor/failures.ts';
import { requestMemberOperation } from '#control/supervisor/member-calls.ts';
import { type DisplayText, termText } from '#i18n/message.ts';
import { autopilotMessages } from '#i18n/messages/autopilot.en.ts';
import { supervisorErrors } from '#i18n/messages/supervisor.en.ts';
import type { BackupService } from '../backups/backup-service.ts';
import { runMemberAction } from '../membership/actions.ts';
import type { MembershipService } from '../membership/membership-service.ts';
import type { SettingsService } from '../settings/settings-service.ts';
import { defaultSchedule } from './policies/backups.ts';
import { drainMs } from './policies/disks.ts';
import type { Action } from './policy.ts';

export interface Operations extends ChangeEnvironment {
  readonly changes: MembershipService;
  readonly settings: SettingsService;
  readonly backups: BackupService;
}

export async function executeAction(
  operations: Operations,
  action: Action,
): Promise<Result<unknown, ApiError>> {
  if (action.kind === 'readOnly') return setReadOnlyMode(operations, action.mode);
  if (action.member === null) return runBackupAction(operations.backups, action.kind);
  const { memberProcesses, ensembleStore, changes } = operations;
  const member = memberProcesses.get(action.member);
  if (member === null) return fail(supervisorErrors.unknownMember({ member: action.member }));
  switch (action.kind) {
    case 'start':
      // The directory may have just disappeared, and in a drill no other safeguard stops an empty voter.
      if (isDirectoryLost(ensembleStore.path, action.member)) return ok(null);
      return member.start();
    case 'resume':
      return member.resume();
    case 'restart':
      return member.restart();
    case 'transfer':
      return runMemberAction(operations, { kind: 'transfer', to: action.to });
    case 'replace': {
      const started = await changes.startSoon({ kind: 'replace', member: action.member }, 'autopilot');
      return started.ok ? waitForChange(operations) : started;
    }
    case 'continue': {
      const started = changes.resume();
      return started.ok ? waitForChange(operations) : started;
    }
    case 'sendClientsAway':
      return requestMemberOperation(member, { kind: 'drainClients', forMs: drainMs });
    case 'letClientsBack':
      return requestMemberOperation(member, { kind: 'drainClients', forMs: 0 });
    default:
      return unreachable(action);
  }
}

/** Persists `readOnlyUntilRoom` before changing the setting, so that a later supervisor can revert it. */
async function setReadOnlyMode(
  { ensembleStore, settings }: Operations,
  mode: 'on' | 'off',
): Promise<Result<null, ApiError>> {
  const recorded = mode === 'on' ? ensembleStore.update({ readOnlyUntilRoom: true }) : ok(null);
  if (!recorded.ok) return fail(recordSaveFailed(recorded.error));
  const changed = await settings.change({ clients: { readOnlyMode: mode } });
  if (!changed.ok || mode === 'on') return changed;
  const done = ensembleStore.update({ readOnlyUntilRoom: false });
  return done.ok ? done : fail(recordSaveFailed(done.error));
}

async function runBackupAction(
  backups: BackupService,
  kind: Exclude<Extract<Action, { readonly member: null }>['kind'], 'readOnly'>,
): Promise<Result<unknown, ApiError>> {
  switch (kind) {
    case 'scheduleBackups':
      return backups.schedule(defaultSchedule);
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
async function waitForChange(operations: Operations): Promise<Result<null, ApiError>> {
  const { changes } = operations;
  while (changes.current?.state === 'running' && !operations.isClosing()) await nextChangeOrPoll(operations);
  const error = changes.current?.error ?? null;
  return error === null ? ok(null) : fail(error);
}

export function describeAction(action: Action): DisplayText {
  switch (action.kind) {
    case 'start':
    case 'resume':
    case 'restart':
    case 'replace':
      return autopilotMessages.memberAction({ action: termText(action.kind), member: action.member });
    case 'transfer':
      return autopilotMessages.transferLeadership({ member: action.member, to: action.to });
    case 'continue':
      return autopilotMessages.continueReplacement({ member: action.member });
    case 'sendClientsAway':
      return autopilotMessages.drainClients({ member: action.member });
    case 'letClientsBack':
      return autopilotMessages.acceptClients({ member: action.member });
    case 'readOnly':
      return autopilotMessages.setReadOnlyMode({ mode: termText(action.mode) });
    case 'scheduleBackups':
      return autopilotMessages.scheduleBackups;
    case 'takeBackup':
      return autopilotMessages.takeBackup;
    case 'verifyBackup':
      return autopilotMessages.verifyLatestBackup;
    default:
      return unreachable(action);
  }
}

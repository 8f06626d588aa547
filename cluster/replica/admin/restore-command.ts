/** `/commands/restore` replaces the ensemble's tree with a snapshot (`Commands.RestoreCommand`). */
import {
  type AdminCommand,
  answered,
  type CommandContext,
  failed,
  notServing,
  type Outcome,
} from './admin-command.ts';

export const restoreCommand: AdminCommand = {
  names: ['restore', 'rest'],
  method: 'POST',
  effect: 'write',
  run: restore,
};

const statuses = { snapshot: 400, ensemble: 500, unknown: 504 } as const;

async function restore({ request, member, transfers }: CommandContext): Promise<Outcome> {
  if (!member.serving) return notServing;
  const refused = transfers.authorize(request) ?? transfers.restores.refusal();
  if (refused !== null) return failed(refused.status, refused.error);
  const restored = await transfers.restore(request.body);
  if (restored.ok) return answered({ last_zxid: restored.value });
  const { fault, what } = restored.error;
  const meaning =
    fault === 'unknown' ? 'The outcome is unknown: check whether the tree was replaced.' : 'Nothing was changed.';
  return failed(statuses[fault], `Not restored: ${what}. ${meaning}`);
}

/** `/commands/snapshot` exports the tree in ZooKeeper's snapshot format (`Commands.SnapshotCommand`). */
import { hex } from '../../base/ids.ts';
import type { AdminCommand, CommandContext, Outcome } from './admin-command.ts';
import { answered, failed, notServing } from './admin-command.ts';

export const snapshotCommand: AdminCommand = {
  names: ['snapshot', 'snap'],
  method: 'GET',
  effect: 'write',
  run: takeSnapshot,
};

async function takeSnapshot(context: CommandContext): Promise<Outcome> {
  const { request, member, transfers } = context;
  if (!member.serving && !member.readOnly) return notServing;
  const refused = transfers.authorize(request) ?? transfers.snapshots.refusal();
  if (refused !== null) return failed(refused.status, refused.error);
  const taken = await transfers.snapshot();
  if (!taken.ok) return failed(500, taken.error);
  const { zxid, sizeBytes, bytes } = taken.value;
  const headers = { last_zxid: hex(zxid), snapshot_size: String(sizeBytes) };
  if (request.query.get('streaming')?.toLowerCase() === 'false') return answered({}, headers);
  return {
    kind: 'response',
    response: {
      status: 200,
      contentType: 'application/octet-stream',
      headers: {
        ...headers,
        'Content-Length': String(sizeBytes),
        'Content-Disposition': `attachment; filename="snapshot.${zxid.toString(16)}"`,
      },
      body: bytes,
    },
  };
}

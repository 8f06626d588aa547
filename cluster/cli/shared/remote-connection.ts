/** Opens the remote cluster that `--connection` names. */

import { isOutage } from '#api/remote/connection-rules.ts';
import type { ConnectionView } from '#api/remote/connections.ts';
import type { RemoteStatus } from '#api/remote/remote-status.ts';
import { shellQuote } from '#base/command-text.ts';
import { fail, type Result } from '#base/result.ts';
import { openTarget, throughRelay } from '#features/production/connections/connection-target.ts';
import { isHostSource } from '#features/production/outage/hosts/sources.ts';
import { openRemote } from '#features/production/remote/remote-instance.ts';
import { readSecrets } from './connection-secrets.ts';
import { type InstanceClient, runOnInstance } from './instance-client.ts';
import { instanceContext } from './instance-context.ts';
import { type CliFailure, exitCodes, markStale, printError, toCliFailure } from './outcome.ts';
import { type ConnectionOptions, selectConnection } from './select-connection.ts';
import { muster } from './wording.ts';

export interface ConnectionUse {
  /** The action modifies the cluster, so a read-only connection requires `--allow-writes`. */
  readonly writes?: boolean;
  /** The second connection of a command, which has its own environment variables for secrets. */
  readonly isSource?: boolean;
}

type Action = (
  client: InstanceClient & { readonly connection: ConnectionView },
) => Promise<Result<null, CliFailure>>;

export async function runOnRemote(
  options: ConnectionOptions & { readonly undo?: boolean; readonly requireUndo?: true },
  action: Action,
  use: ConnectionUse,
): Promise<Result<null, CliFailure>> {
  const connection = selectConnection(options, use.writes === true);
  if (!connection.ok) return connection;
  // The options of a command take precedence over the connection's setting, also in a preview.
  const savesUndo = options.requireUndo ?? (options.undo !== false && connection.value.savesUndo);
  const run = (reached: ConnectionView) =>
    runOnConnection(reached, action, { ...use, named: { ...connection.value, savesUndo } });
  // A repair sets this for its own commands, which must reach the server that its plan names.
  const relay = process.env['MUSTER_RELAY'];
  if (relay) return run(throughRelay(connection.value, relay));
  if (!isHostSource(connection.value.servers)) return run(connection.value);
  const { openClientPort } = await import('#features/production/outage/hosts/open-client-port.ts');
  const port = await openClientPort(connection.value.servers, printError);
  if (!port.ok) return fail(toCliFailure(port.error));
  return run({ ...connection.value, servers: port.value.address }).finally(port.value.close);
}

async function runOnConnection(
  connection: ConnectionView,
  action: Action,
  { isSource = false, named }: ConnectionUse & { readonly named: ConnectionView },
): Promise<Result<null, CliFailure>> {
  const secrets = await readSecrets(connection, isSource ? 'MUSTER_SOURCE_' : 'MUSTER_');
  if (!secrets.ok) return secrets;
  const target = await openTarget(connection, secrets.value);
  if (!target.ok) return fail(toCliFailure(target.error));
  const context = instanceContext();
  const connections = context.connections.forConsole(connection.id);
  const remote = await openRemote(context, {
    connection,
    named,
    target: target.value,
    connections,
    isPrivate: true,
    onReadOnly: (server) => markStale({ connection: connection.name, server, reason: 'readOnly' }),
  });
  try {
    return await runOnInstance(remote.instance, async (client) => {
      // A production connection always opens read-only.
      const { protection, name } = connection;
      const applied = await client.send('connection.protect', { protection, name });
      if (!applied.ok) return applied;
      const polled: RemoteStatus[] = [];
      const send: typeof client.send = async (command, input) => {
        const response = await client.send(command, input);
        if (command === 'remote.read' && response.ok) polled.push(response.value as RemoteStatus);
        return response;
      };
      const outcome = await action({ ...client, send, connection });
      for (const status of polled) failIfUnavailable(status, name);
      return outcome;
    });
  } finally {
    await remote.close();
  }
}

/** A poll of the servers succeeds whatever it finds, but a script needs the exit code that any request would get. */
function failIfUnavailable({ health, findings }: RemoteStatus, name: string): void {
  const hasLoss = health.dataLoss?.isRestore === false;
  if (hasLoss)
    printError(`To accept the loss of data, run \`${muster()} connect ${shellQuote(name)} --accept-loss\`.`);
  if (isOutage(health.level)) process.exitCode = exitCodes.cannotServe;
  else if (hasLoss || findings.some(({ kind }) => kind === 'noSession'))
    process.exitCode ||= exitCodes.refused;
}

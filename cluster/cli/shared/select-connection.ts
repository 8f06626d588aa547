/** Finds the connection that a command names, and applies its write protection. */
import { isProtected } from '#api/remote/connection-rules.ts';
import type { ConnectionView } from '#api/remote/connections.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { connectionsFile, hostContext } from '#control/console-server/state-folder.ts';
import { ConnectionStore } from '#features/production/connections/connection-store.ts';
import { defaultSettings } from '#features/production/connections/connection-target.ts';
import { pastedPasswordError } from '#features/production/connections/pasted-passwords.ts';
import { type CliFailure, exitCodes, printError, toCliFailure, usageFailure } from './outcome.ts';
import { cliMessage, shown } from './wording.ts';

export interface ConnectionOptions {
  readonly connection?: string;
  readonly allowWrites?: string;
}

/** Returns the connection with the protection that applies to this command. */
export function selectConnection(
  { connection: name, allowWrites }: ConnectionOptions,
  writes: boolean,
): Result<ConnectionView, CliFailure> {
  if (name === undefined)
    return fail(usageFailure('--allow-writes requires --connection.', 'Add --connection NAME.'));
  const pasted = pastedPasswordError({ ...defaultSettings(name), name: allowWrites ?? '' });
  if (pasted !== null) return fail(toCliFailure(pasted));
  const found = connectionStore().find((connection) => connection.name === name);
  // A mistyped name must not be contacted as a host.
  const isConnectString = name.includes(':');
  if (!found.ok && !isConnectString) return fail(toCliFailure(found.error));
  if (!found.ok) printError(`${shown(found.error.what)} Connecting without saved settings.`);
  const saved = found.ok ? found.value : undefined;
  if (saved === undefined && !isConnectString)
    return fail(
      usageFailure(
        `There is no saved connection named "${name}".`,
        cliMessage`List the saved connections with \`muster connect\`, or specify HOST:PORT.`,
      ),
    );
  if (allowWrites !== undefined && allowWrites !== name)
    return fail(
      usageFailure(`--allow-writes names "${allowWrites}", not "${name}".`, 'Repeat the name exactly.'),
    );
  const connection = saved ?? { ...defaultSettings(name), name, id: '' };
  if (writes && isProtected(connection) && allowWrites === undefined)
    return fail(readOnlyFailure(connection));
  return ok({ ...connection, protection: writes ? 'off' : 'readOnly' });
}

function readOnlyFailure({ id, name, environment }: ConnectionView): CliFailure {
  const kind = id === '' ? 'an unsaved' : `a ${environment}`;
  return {
    exit: exitCodes.refused,
    code: 'readOnly',
    what: `"${name}" is ${kind} connection and is read-only.`,
    meaning: 'Nothing was changed.',
    todo: 'To write to it, add --allow-writes followed by the same name.',
    facts: { connection: name },
  };
}

export function connectionStore(): ConnectionStore {
  return new ConnectionStore(connectionsFile(hostContext()));
}

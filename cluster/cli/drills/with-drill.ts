/** Connects a command to the running drill. */

import type { Result } from '#base/result.ts';
import type { InstanceClient, InstanceOptions } from '../shared/instance-client.ts';
import { withInstance } from '../shared/instance-client.ts';
import type { CliFailure } from '../shared/outcome.ts';
import { exitCodes } from '../shared/outcome.ts';
import { cliMessage } from '../shared/wording.ts';

export function withDrill(
  options: InstanceOptions,
  action: (client: InstanceClient) => Promise<Result<null, CliFailure>>,
): Promise<void> {
  return withInstance(options, action, { ofDrill: true });
}

export const noDrill = {
  exit: exitCodes.refused,
  code: 'noDrill',
  what: 'No drill is running on this ensemble.',
  meaning: '',
  todo: cliMessage`Start one with \`muster drill run ID\`.`,
  facts: {},
} as const;

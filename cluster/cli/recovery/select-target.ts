/** Selects the servers of a repair, with the saved connection and the protection that apply to them. */

import { hasRepairCredentials, isProtected } from '#api/remote/connection-rules.ts';
import { fail, ok, type Result } from '#base/result.ts';
import {
  checkSources,
  isHostSource,
  mayShareServer,
  refusedSourceText,
} from '#features/production/outage/hosts/sources.ts';
import type { Protection } from '#features/production/outage/incident/admit-hosts.ts';
import { type CliFailure, toCliFailure, usageFailure } from '../shared/outcome.ts';
import { type ConnectionOptions, connectionStore, selectConnection } from '../shared/select-connection.ts';
import { cliMessage } from '../shared/wording.ts';

interface Target {
  readonly sources: readonly string[];
  readonly connection: string | undefined;
  /** The saved connection, even if it has no credentials. */
  readonly name?: string;
  readonly protection: Protection | undefined;
}

/** The write protection of a saved connection also applies if its hosts are named directly or by another one. */
export function selectTarget(
  named: readonly string[],
  options: ConnectionOptions & { readonly dryRun?: boolean },
): Result<Target, CliFailure> {
  const other = named.find((source) => !isHostSource(source));
  if (other !== undefined)
    return fail(
      usageFailure(
        `"${refusedSourceText(other)}" is not a server, such as ssh://HOST or docker://CONTAINER.`,
        cliMessage`For files, use \`muster diagnose PATH\` or \`muster recover --from PATH\`.`,
      ),
    );
  const stored = connectionStore().all();
  if (!stored.ok) return fail(toCliFailure(stored.error));
  const [{ allowWrites, ...others }, writes] = [options, options.dryRun !== true];
  const own = stored.value.find(({ name }) => name === options.connection);
  const sources = named.length > 0 ? named : (own?.hosts ?? []);
  const checked = checkSources(sources);
  if (!checked.ok) return fail(toCliFailure(checked.error));
  const guarded = stored.value.filter((it) => isProtected(it) && mayShareServer(sources, it.hosts));
  const guard = (guarded.find(({ name }) => name === allowWrites) ?? guarded[0])?.name;
  const allowed =
    guard === undefined ? ok(null) : selectConnection({ ...options, connection: guard }, writes);
  if (!allowed.ok) return allowed;
  const protection = writes ? { connections: stored.value, allowed: allowWrites } : undefined;
  const name = options.connection ?? guard;
  if (name === undefined) return ok({ sources, protection, connection: undefined });
  const isForAnother =
    own !== undefined && !isProtected(own) && stored.value.some((it) => it.name === allowWrites);
  const saved = selectConnection({ ...(isForAnother ? others : options), connection: name }, writes);
  if (!saved.ok) return saved;
  if (sources.length === 0)
    return fail(
      usageFailure(
        `The connection "${name}" has no hosts.`,
        cliMessage`Name its servers, such as \`muster recover ssh://zk-1 ssh://zk-2 ssh://zk-3\`.`,
      ),
    );
  return ok({
    sources,
    name,
    protection,
    connection: hasRepairCredentials(saved.value) ? name : undefined,
  });
}

/** Names a session after what its ephemeral znodes or its identities say about the client. */

import type { KnownIdentity } from '../../api/acl.ts';
import { electorZnodes } from '../../base/active-namenode.ts';
import { contenderKind } from '../../base/lock-recipes.ts';
import { nameOf, parentPath } from '../../base/path.ts';
import type { DisplayText } from '../../i18n/message.ts';
import { inspectMessages as messages } from '../../i18n/messages/inspect.en.ts';

const nameLengthMax = 80;

export function sessionName(
  ephemerals: readonly string[],
  identities: readonly KnownIdentity[],
): DisplayText | null {
  const paths = ephemerals.toSorted();
  for (const path of paths) {
    const [, root, id] = /^(.*)\/brokers\/ids\/(\d{1,10})$/.exec(path) ?? [];
    if (id !== undefined)
      return paths.includes(`${root}/controller`)
        ? messages.kafkaController({ id })
        : messages.kafkaBroker({ id });
    // YARN's ResourceManagers use the same elector, by default under `/yarn-leader-election`.
    if (nameOf(path) === electorZnodes.lock && !path.includes('yarn'))
      return messages.activeZkfc({ nameservice: nameOf(parentPath(path)).slice(0, nameLengthMax) });
  }
  // The znodes of a lock are short-lived, and their names are usually random.
  const registration = paths.find((path) => contenderKind(parentPath(path), nameOf(path)) === null);
  if (registration !== undefined) return lastSegments(registration.replace(/(?<=[^/])[-_]\d{10}$/, ''));
  const login = identities.find(({ scheme, id }) => scheme !== 'ip' && id !== '');
  if (login !== undefined) return `${login.scheme}:${login.id.replace(/:x$/, '')}`.slice(0, nameLengthMax);
  return paths[0] === undefined ? null : messages.contender({ lock: lastSegments(parentPath(paths[0])) });
}

/** `/services/search/host-1` becomes `search/host-1`. */
function lastSegments(path: string): string {
  return path.split('/').slice(-2).join('/').slice(0, nameLengthMax);
}

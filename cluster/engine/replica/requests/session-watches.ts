/** Adds, checks and removes a session's watches, like `FinalRequestProcessor`. */
import { unreachable } from '#base/assert.ts';
import { hex } from '#base/ids.ts';
import { watchBytesMax } from '#base/limits.ts';
import type { WatchEvent } from '#engine/store/records.ts';
import type { ConnectionResponse, ReadRequest, ReadResponse, WatchRequest } from '#engine/store/requests.ts';
import { setWatches } from '#engine/store/set-watches.ts';
import { encodeWatchEvent } from '#engine/store/wire/watch-event.ts';
import { type Failure, failures } from '#engine/store/write-context.ts';
import type { ConnectionHost, SessionConnection, Watcher } from './connection-host.ts';

type WatchHost = Pick<ConnectionHost, 'store' | 'watches' | 'trace'>;
type ClosableWatcher = Watcher & Pick<SessionConnection, 'end'>;

const done = { kind: 'empty' } as const;
const added = { kind: 'watchAdded' } as const;

/** Only a successful read, or `exists` on a missing znode, registers a watch. */
export function registerWatch(
  host: WatchHost,
  watcher: ClosableWatcher,
  { request, answer: response }: { readonly request: ReadRequest; readonly answer: ReadResponse },
): void {
  if (!('watch' in request && request.watch)) return;
  const { watches } = host;
  if (request.kind === 'getChildren') {
    if (response.kind !== 'error') watches.addChild(request.path, watcher);
  } else if (response.kind !== 'error' || (request.kind === 'exists' && response.error === 'noNode')) {
    watches.addData(request.path, watcher);
  }
  enforceWatchLimit(host, watcher);
}

export function changeWatches(
  host: WatchHost,
  watcher: ClosableWatcher,
  request: WatchRequest,
): ConnectionResponse | Failure {
  const response = change(host, watcher, request);
  enforceWatchLimit(host, watcher);
  return response;
}

/** Disconnecting the client also frees all of its watches. */
function enforceWatchLimit({ watches, trace }: WatchHost, watcher: ClosableWatcher): void {
  if (watches.bytes <= watchBytesMax) return;
  const limitMiB = watchBytesMax / 2 ** 20;
  trace.emit('warn', 'tooManyWatches', { session: hex(watcher.session), watches: watches.count, limitMiB });
  watcher.end('tooManyWatches');
}

function change(
  { store, watches }: WatchHost,
  watcher: Watcher,
  request: WatchRequest,
): ConnectionResponse | Failure {
  switch (request.kind) {
    case 'setWatches': {
      const notify = (event: WatchEvent): void => watcher.notify(encodeWatchEvent(event, null));
      setWatches({ store, watches, watcher, notify, request });
      return done;
    }
    case 'addWatch':
      watches.addPersistent(request.path, watcher, request.mode);
      return added;
    case 'checkWatches':
      return watches.has(watcher, request) ? done : failures.noWatcher;
    case 'removeWatches':
      return watches.remove(watcher, request) ? done : failures.noWatcher;
    default:
      return unreachable(request);
  }
}

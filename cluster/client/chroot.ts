/**
 * ZooKeeper's chroot, the path suffix of a connect string. Full paths appear only on the wire: the client API
 * and its errors use paths relative to the chroot.
 */
import type { WatchEvent } from '../zk/records.ts';
import type { ClientRequest, MultiPartAnswer, TreeWrite } from '../zk/requests.ts';
import type { ReplyAnswer } from '../zk/wire/reply.ts';

export class Chroot {
  readonly #root: string;

  /** `root` is an absolute path without a trailing slash, or empty for no chroot. */
  constructor(root: string) {
    this.#root = root;
  }

  request(request: ClientRequest): ClientRequest {
    if (this.#root === '') return request;
    if (request.kind === 'multi')
      return { ...request, parts: request.parts.map((part) => this.#write(part)) };
    if (request.kind === 'setWatches') {
      const { data, exist, child, persistent, persistentRecursive } = request;
      const all = (paths: readonly string[]) => paths.map((path) => this.#whole(path));
      return {
        ...request,
        ...{ data: all(data), exist: all(exist), child: all(child) },
        ...{ persistent: all(persistent), persistentRecursive: all(persistentRecursive) },
      };
    }
    return 'path' in request ? { ...request, path: this.#whole(request.path) } : request;
  }

  answer(answer: ReplyAnswer): ReplyAnswer {
    if (this.#root === '') return answer;
    if (answer.kind === 'multi') return { ...answer, parts: answer.parts.map((part) => this.#part(part)) };
    return answer.kind === 'created' ? { ...answer, path: this.#below(answer.path) } : answer;
  }

  event(event: WatchEvent): WatchEvent {
    return this.#root === '' ? event : { ...event, path: this.#below(event.path) };
  }

  #write(part: TreeWrite): TreeWrite {
    return { ...part, path: this.#whole(part.path) };
  }

  #part(part: MultiPartAnswer): MultiPartAnswer {
    return part.kind === 'created' ? { ...part, path: this.#below(part.path) } : part;
  }

  #whole(path: string): string {
    return path === '/' ? this.#root : `${this.#root}${path}`;
  }

  #below(path: string): string {
    return path === this.#root ? '/' : path.slice(this.#root.length);
  }
}

/** Finds the instance whose process has opened a connection. Only Linux shows that, and not for a container. */

import { readFileSync } from 'node:fs';
import { orElse, processIds, socketsAt, socketsOf } from '../../client-processes/linux-sockets.ts';

export class SocketOwners {
  readonly #folder: string;
  /** The instance of each process of the round that has been seen. */
  readonly #instances = new Map<number, number>();

  /** Takes the folder of the round. */
  constructor(folder: string) {
    this.#folder = folder;
  }

  /** Takes the client's address of the connection. */
  instanceOf(address: string): number | null {
    const sockets = [...socketsAt([address]).keys()];
    if (sockets.length === 0) return null;
    const known = this.#ownerOf(sockets);
    if (known !== null) return known;
    this.#readProcesses();
    return this.#ownerOf(sockets);
  }

  #ownerOf(sockets: readonly string[]): number | null {
    for (const [pid, instance] of this.#instances)
      if (socketsOf(pid).some((it) => sockets.includes(it))) return instance;
    return null;
  }

  #readProcesses(): void {
    this.#instances.clear();
    for (const pid of processIds()) {
      const variables = orElse(() => readFileSync(`/proc/${pid}/environ`, 'utf8'), '').split('\0');
      const [instance] = variables.flatMap((it) => /^MUSTER_INSTANCE=(\d+)$/.exec(it)?.[1] ?? []);
      if (
        instance !== undefined &&
        variables.some((it) => it.startsWith(`MUSTER_ROUND_DIR=${this.#folder}/`))
      )
        this.#instances.set(pid, Number(instance));
    }
  }
}

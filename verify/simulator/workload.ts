/**
 * Generates a simulated client's requests: appends with unique serials, contended register writes, reads with
 * and without sync, watches and ephemeral znodes.
 */

import type { SeededRandom } from '#base/seeded-random.ts';
import { encodeUtf8 } from '#base/utf8.ts';
import { openAcl } from '#engine/store/acl.ts';
import type { CreateMode } from '#engine/store/records.ts';
import type { ClientRequest, ReadRequest, TreeWrite } from '#engine/store/requests.ts';
import type { Value } from '#features/shared/checkers/history.ts';

/** Parent of the appended znodes. Each child's data is a unique serial. */
export const appendRoot = '/appended';
export const ephemeralRoot = '/ephemeral';

/** Determines how the response is checked. */
export type RequestPurpose =
  | { readonly kind: 'prepare' }
  /** Either all of these serials must exist afterwards, or none. */
  | { readonly kind: 'append'; readonly serials: readonly string[] }
  | { readonly kind: 'ephemeral' }
  /** A write recorded in the linearizability history. */
  | { readonly kind: 'register'; readonly f: string; readonly value: Value }
  /** A read after `sync`. Its interval in the history starts with the `sync`. */
  | { readonly kind: 'fresh'; readonly f: string }
  | { readonly kind: 'barrier' }
  | { readonly kind: 'read' };

export interface WorkItem {
  readonly request: ClientRequest;
  readonly purpose: RequestPurpose;
}

/** Relative weights of the request types. */
export interface RequestMix {
  readonly append: number;
  readonly multi: number;
  readonly register: number;
  readonly freshRead: number;
  readonly read: number;
  readonly watch: number;
  readonly ephemeral: number;
}

export class Workload {
  readonly #name: string;
  readonly #random: SeededRandom;
  readonly #registerCount: number;
  readonly #dataBytesMax: number;
  readonly #weightedKinds: readonly (keyof RequestMix)[];
  #registerRoot = '/registers-1';
  #generation = 1;
  #serials = 0;
  #ephemerals = 0;

  constructor(options: {
    readonly name: string;
    readonly random: SeededRandom;
    readonly mix: RequestMix;
    readonly registers: number;
    readonly dataBytesMax: number;
  }) {
    this.#name = options.name;
    this.#random = options.random;
    this.#dataBytesMax = options.dataBytesMax;
    this.#registerCount = options.registers;
    this.#weightedKinds = (Object.entries(options.mix) as [keyof RequestMix, number][]).flatMap(
      ([kind, weight]) => Array.from({ length: weight }, () => kind),
    );
  }

  setupRequests(): readonly WorkItem[] {
    return [appendRoot, ephemeralRoot, this.#registerRoot].map((path) => ({
      request: create(path, '', 'persistent'),
      purpose: { kind: 'prepare' },
    }));
  }

  /** Switches to new registers, because a forced recovery leaves the old values unknown. */
  reset(): void {
    this.#generation += 1;
    this.#registerRoot = `/registers-${this.#generation}`;
  }

  /** Returns the next requests, which must be sent in order. */
  draw(): readonly WorkItem[] {
    switch (this.#random.pick(this.#weightedKinds)) {
      case 'append':
        return [this.#append()];
      case 'multi':
        return [this.#multi()];
      case 'register':
        return [this.#writeRegister()];
      case 'freshRead':
        return this.#freshRead();
      case 'ephemeral':
        return this.#ephemerals % 3 === 2 ? this.#expiringZnodes() : [this.#ephemeral()];
      case 'watch':
        return [{ request: this.#watch(), purpose: { kind: 'read' } }];
      case 'read':
        return [{ request: this.#localRead('no'), purpose: { kind: 'read' } }];
    }
  }

  #append(): WorkItem {
    const serial = this.#serial();
    const path = `${appendRoot}/${this.#name}-`;
    return {
      request: create(path, serial, 'persistentSequential', this.#random.chance(0.5)),
      purpose: { kind: 'append', serials: [serial] },
    };
  }

  #multi(): WorkItem {
    const serials = [this.#serial(), this.#serial(), this.#serial()];
    const parts: TreeWrite[] = serials.map((serial) =>
      create(`${appendRoot}/${this.#name}-`, serial, 'persistentSequential'),
    );
    // Sometimes add a failing operation, which must roll back the others.
    if (this.#random.chance(0.2)) parts.push({ kind: 'delete', path: '/absent', version: -1 });
    return { request: { kind: 'multi', parts }, purpose: { kind: 'append', serials } };
  }

  #writeRegister(): WorkItem {
    const path = this.#register();
    const version = this.#random.chance(0.5) ? -1 : this.#random.below(4);
    const kind = this.#random.below(10);
    if (kind < 3) {
      const data = this.#data();
      return {
        request: create(path, data, 'persistent', true),
        purpose: { kind: 'register', f: 'create', value: { data } },
      };
    }
    if (kind < 5) {
      return {
        request: { kind: 'delete', path, version },
        purpose: { kind: 'register', f: 'delete', value: { version } },
      };
    }
    const data = this.#data();
    return {
      request: { kind: 'setData', path, data: encodeUtf8(data), version },
      purpose: { kind: 'register', f: 'setData', value: { data, version } },
    };
  }

  #freshRead(): readonly WorkItem[] {
    const path = this.#register();
    const kind = this.#random.pick(['getData', 'exists'] as const);
    return [
      { request: { kind: 'sync', path }, purpose: { kind: 'barrier' } },
      { request: { kind, path, watch: this.#random.chance(0.2) }, purpose: { kind: 'fresh', f: kind } },
    ];
  }

  /** Usually sets a one-time watch; sometimes adds or removes a persistent one. */
  #watch(): ClientRequest {
    if (!this.#random.chance(0.2)) return this.#localRead('yes');
    const path = this.#random.pick([this.#registerRoot, this.#register()]);
    const mode = this.#random.pick(['persistent', 'persistentRecursive'] as const);
    if (this.#random.chance(0.2)) return { kind: 'removeWatches', path, watcherKind: mode };
    return { kind: 'addWatch', path, mode };
  }

  #localRead(watched: 'yes' | 'no'): ReadRequest {
    const watch = watched === 'yes';
    const path = this.#register();
    switch (this.#random.below(4)) {
      case 0:
        return { kind: 'exists', path, watch };
      case 1:
        return { kind: 'getChildren', path: this.#registerRoot, watch, withStat: false };
      default:
        return { kind: 'getData', path, watch };
    }
  }

  #ephemeral(): WorkItem {
    this.#ephemerals += 1;
    const path = `${ephemeralRoot}/${this.#name}-${this.#ephemerals}`;
    return { request: create(path, '', 'ephemeral', true), purpose: { kind: 'ephemeral' } };
  }

  /** Creates znodes that the leader must clean up: a container with an ephemeral child, and a TTL node. */
  #expiringZnodes(): readonly WorkItem[] {
    this.#ephemerals += 1;
    const container = `/container-${this.#name}`;
    const ttl = { ttlMs: 1_000, isSequential: false };
    const requests = [
      create(container, '', 'container', true),
      create(`${container}/${this.#ephemerals}`, '', 'ephemeral', true),
      create(`/short-${this.#name}-${this.#ephemerals}`, '', ttl, true),
    ];
    return requests.map((request) => ({ request, purpose: { kind: 'read' } }));
  }

  #register(): string {
    return `${this.#registerRoot}/${1 + this.#random.below(this.#registerCount)}`;
  }

  #serial(): string {
    this.#serials += 1;
    return `${this.#name}-${this.#serials}`;
  }

  /** Returns a unique value, occasionally padded to a large size. */
  #data(): string {
    const padding = this.#random.chance(0.1) ? this.#random.below(this.#dataBytesMax) : 0;
    return this.#serial().padEnd(padding, '.');
  }
}

function create(
  path: string,
  data: string,
  mode: CreateMode,
  wantsStat = false,
): Extract<TreeWrite, { readonly kind: 'create' }> {
  return { kind: 'create', wantsStat, path, data: encodeUtf8(data), acl: openAcl, mode };
}

/** An ensemble with one scripted client, in virtual time, for the tests of the phases of a round. */

import { ok } from '#base/result.ts';
import type { TracedRequest } from '#engine/observation/traced-requests.ts';
import { Observation } from '../observation.ts';
import type { TestEnsemble } from '../test-ensemble.ts';

type Request = Pick<TracedRequest, 'kind' | 'path'>;

export class SimulatedClient {
  /** The time since the start of the run. */
  ageMs = 0;
  owns: readonly string[] = [];
  /** Whether an injected fault reaches the client. It then reconnects at once, without its znodes. */
  isReachable = true;
  /** The age at each injected fault. */
  readonly faults: number[] = [];
  /** The paths with their `watchBits`. */
  readonly watched = new Map<string, number>();
  readonly observation: Observation;
  readonly #session = {
    id: '1',
    role: 'application',
    member: 1,
    end: null,
    watched: this.watched,
    connection: { openedAtMs: 0, closedAtMs: null, isClosing: false, timeoutMs: 6_000 },
  };
  readonly #listeners = new Set<(report: object) => void>();

  /** `act` runs before each sample. */
  constructor(act: (client: SimulatedClient) => void) {
    const nowMs = () => 1_000_000 + this.ageMs;
    const sleep = async (durationMs: number) => {
      this.ageMs += durationMs;
      act(this);
    };
    const inject = async () => {
      this.faults.push(this.ageMs);
      if (!this.isReachable) return ok({ id: 'f1' });
      this.#session.connection = { ...this.#session.connection, openedAtMs: nowMs() };
      this.owns = [];
      this.watched.clear();
      return ok({ id: 'f1' });
    };
    const listing = () => ({ sessions: [{ id: '1', ephemerals: this.owns.length, namingPaths: this.owns }] });
    const ensemble = {
      faults: { inject, open: [], setApplicationFaults: async () => undefined },
      accounts: { clients: { sessions: { live: [this.#session], get: () => this.#session } } },
      query: async () => ok({ result: listing() }),
      view: () => ({ leader: 1, health: { level: 'healthy', working: 3, total: 3 } }),
      onTraffic: (listener: (report: object) => void) => {
        this.#listeners.add(listener);
        return () => this.#listeners.delete(listener);
      },
    } as unknown as TestEnsemble;
    const clock = { nowMs, monotonicMs: nowMs, sleep };
    this.observation = new Observation({
      ensemble,
      signal: new AbortController().signal,
      clock,
      exempt: [],
      isTested: () => true,
    });
    this.observation.record.instances.set('1', 1);
  }

  /** The age at the latest fault. */
  get faultAtMs(): number | null {
    return this.faults.at(-1) ?? null;
  }

  send(request: Request): void {
    const requests = [{ ...request, outcome: 'answered', checksum: 0 }];
    const connections = [{ session: '1', ...this.#session.connection, requests }];
    for (const listener of this.#listeners) listener({ connections, atMs: this.observation.clock.nowMs() });
  }
}

/** Records the elections, server failures and tunnel changes during a game day. */

import type { EnsembleEvent } from '#api/history/ensemble-event.ts';
import { type GameDayMeasurements, gameDayListedMax } from '#api/remote/game-day.ts';
import type { Stop } from '#base/scope.ts';
import type { SshTunnel } from '#features/production/connections/access/ssh-tunnel.ts';
import type { DisplayText } from '#i18n/message.ts';
import { gameDayMessages } from '#i18n/messages/game-day.en.ts';
import type { RemoteEnsemble } from '../remote-ensemble.ts';

const pollIntervalMs = 1_000;

export class EventLog {
  readonly #ensemble: RemoteEnsemble;
  readonly #stops: readonly (Stop | undefined)[];
  #events: GameDayMeasurements['events'] = [];
  #elections = 0;
  #hasSeenMode = false;

  /** Records until `stop`. */
  constructor(ensemble: RemoteEnsemble, tunnel: SshTunnel | null) {
    this.#ensemble = ensemble;
    let wasOpen = true;
    this.#stops = [
      ensemble.onEvent((event) => this.#addEvent(event), { pollIntervalMs }),
      tunnel?.onChange(() => {
        const isOpen = tunnel.state.kind === 'open';
        const kind = isOpen ? 'tunnelRestored' : 'tunnelDown';
        if (isOpen !== wasOpen) this.add(kind, gameDayMessages[kind]);
        wasOpen = isOpen;
      }),
    ];
  }

  read(): Pick<GameDayMeasurements, 'elections' | 'events'> {
    this.#hasSeenMode ||= this.#ensemble.servers.latest.some(({ state }) => state.kind === 'answered');
    return { elections: this.#hasSeenMode ? this.#elections : null, events: this.#events };
  }

  add(kind: string, text: DisplayText, atMs = Date.now()): void {
    this.#events = [...this.#events, { atMs, kind, text }].slice(-gameDayListedMax);
  }

  stop(): void {
    for (const stop of this.#stops) stop?.();
  }

  #addEvent({ kind, member, atMs }: EnsembleEvent): void {
    const server = this.#ensemble.servers.latest.find(({ number }) => number === member)?.address;
    switch (kind) {
      case 'leaderElected':
        this.#elections += 1;
        this.add(
          kind,
          server === undefined
            ? gameDayMessages.otherLeaderElected
            : gameDayMessages.leaderElected({ server }),
          atMs,
        );
        break;
      case 'leaderLost':
        this.add(kind, gameDayMessages.leaderLost, atMs);
        break;
      case 'memberUnreachable':
      case 'memberReachable':
      case 'memberStarted':
      case 'memberRestarted':
      case 'zxidDecreased':
        this.add(kind, gameDayMessages[kind]({ server }), atMs);
        break;
      default:
    }
  }
}

/** Notices, during the wait for one server, that the servers which should have kept serving have stopped. */
import type { DisplayText } from '#i18n/message.ts';
import { runnerMessages as messages } from '#i18n/messages/runner.en.ts';
import { memberNames } from '../repair-plan/names.ts';
import { isDown } from '../repair-plan/predicates.ts';
import type { Member } from '../repair-plan/situation.ts';

/** The stop of a leader causes an election, and the stop of a follower none. */
const patienceSeconds = { leader: 30, follower: 4 };

interface Watched {
  /** The server that is awaited, as it was before its stop. */
  readonly target: Member;
  /** The other servers that were serving. */
  readonly witnesses: readonly Member[];
  refresh(members: readonly Member[]): Promise<readonly Member[]>;
  warn(text: DisplayText): void;
}

export class ServiceWatch {
  readonly #watched: Watched;
  #downSinceSeconds: number | null = null;

  constructor(watched: Watched) {
    this.#watched = watched;
  }

  /**
   * Returns why the wait ends, or null. It goes on while the target is still loading or synchronizing, because its
   * return may restore the quorum. A server that could not be asked may be serving.
   */
  async judge(seconds: number, isTargetReady: boolean): Promise<DisplayText | null> {
    const { target, witnesses, refresh, warn } = this.#watched;
    if (witnesses.length === 0 || !(await refresh(witnesses)).every(isDown)) {
      this.#downSinceSeconds = null;
      return null;
    }
    const others = { count: witnesses.length, servers: memberNames(witnesses) };
    if (this.#downSinceSeconds === null) warn(messages.serviceStopped(others));
    this.#downSinceSeconds ??= seconds;
    const hasLasted =
      seconds - this.#downSinceSeconds >= patienceSeconds[target.isLeader ? 'leader' : 'follower'];
    return hasLasted && isTargetReady ? messages.serviceStillStopped(others) : null;
  }
}

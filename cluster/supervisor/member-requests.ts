/** Tracks pending IPC requests to a member by id, with a timeout for each. */
import type { ApiError } from '../api/errors.ts';
import { fail, ok, type Result } from '../base/result.ts';
import type { MemberMessage } from '../member/protocol/member-messages.ts';

export type MemberAnswer = Extract<MemberMessage, { readonly request: number }>;

interface Waiting {
  settle(answer: Result<MemberAnswer, ApiError>): void;
  readonly timer: NodeJS.Timeout;
}

export class MemberRequests {
  readonly #waiting = new Map<number, Waiting>();
  #next = 1;

  ask(
    send: (request: number) => void,
    deadline: { readonly timeoutMs: number; readonly error: ApiError },
  ): Promise<Result<MemberAnswer, ApiError>> {
    const request = this.#next;
    this.#next += 1;
    return new Promise((settle) => {
      const timer = setTimeout(() => this.#settle(request, fail(deadline.error)), deadline.timeoutMs);
      this.#waiting.set(request, { settle, timer });
      send(request);
    });
  }

  /** A response that arrives after the timeout is ignored. */
  answered(answer: MemberAnswer): void {
    this.#settle(answer.request, ok(answer));
  }

  failAll(error: ApiError): void {
    for (const request of [...this.#waiting.keys()]) this.#settle(request, fail(error));
  }

  #settle(request: number, answer: Result<MemberAnswer, ApiError>): void {
    const waiting = this.#waiting.get(request);
    if (waiting === undefined) return;
    this.#waiting.delete(request);
    clearTimeout(waiting.timer);
    waiting.settle(answer);
  }
}

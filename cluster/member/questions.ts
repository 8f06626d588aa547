/** Forwards clients' `reconfig` requests to the supervisor and tracks their responses. */

import { memberMessages } from '../base/i18n/messages/member.en.ts';
import type { ReconfigOutcome, Reconfigure } from '../replica/clients/reconfiguration.ts';
import type { Parent } from '../supervisor/parent.ts';
import type { MemberMessage } from './protocol/member-messages.ts';

/** Adding a member can require a large snapshot transfer. */
const answerTimeoutMs = 120_000;

export class Questions {
  readonly #parent: Parent<MemberMessage>;
  readonly #waiting = new Map<number, (outcome: ReconfigOutcome) => void>();
  #next = 1;

  constructor(parent: Parent<MemberMessage>) {
    this.#parent = parent;
  }

  readonly ask: Reconfigure = ({ leaving, promoted, joining }, done) => {
    const question = this.#next;
    this.#next += 1;
    const reason = memberMessages.supervisorTimeout({ seconds: answerTimeoutMs / 1_000 });
    const late = setTimeout(
      () => this.answered(question, { kind: 'refused', error: 'operationTimeout', reason }),
      answerTimeoutMs,
    );
    this.#waiting.set(question, (outcome) => {
      clearTimeout(late);
      done(outcome);
    });
    const plan = {
      leaving: [...leaving],
      promoted: [...promoted],
      joining: joining.map(({ id, ...place }) => ({ member: id, ...place })),
    };
    void this.#parent.send({ kind: 'reconfigure', question, plan });
  };

  /** A response that arrives after the timeout is ignored. */
  answered(question: number, outcome: ReconfigOutcome): void {
    const done = this.#waiting.get(question);
    this.#waiting.delete(question);
    done?.(outcome);
  }
}

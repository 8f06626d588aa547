/** Tracks injections in progress, so that healing can cancel them and wait for them. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { DisplayText } from '../../base/i18n/message.ts';
import { faultsMessages } from '../../base/i18n/messages/faults.en.ts';
import type { FaultInHand } from './fault-in-hand.ts';

/** An injection that outlasts this timeout undoes itself when it finishes. */
const calledOffMs = 10_000;

export class Injections {
  readonly #underWay = new Map<string, { readonly hand: FaultInHand; readonly ended: Promise<unknown> }>();

  get hands(): readonly FaultInHand[] {
    return [...this.#underWay.values()].map(({ hand }) => hand);
  }

  get(id: string): FaultInHand | null {
    return this.#underWay.get(id)?.hand ?? null;
  }

  async during<Value>(hand: FaultInHand, act: () => Promise<Value>): Promise<Value> {
    const ended = act();
    this.#underWay.set(hand.id, { hand, ended });
    return ended.finally(() => this.#underWay.delete(hand.id));
  }

  /** Returns the faults whose injection is still running after the timeout. */
  async callOff(hands: readonly FaultInHand[]): Promise<ReadonlyMap<string, DisplayText>> {
    for (const hand of hands) hand.isCalledOff = true;
    const ends = hands.flatMap(({ id }) => this.#underWay.get(id)?.ended ?? []);
    if (ends.length === 0) return new Map();
    const late = new AbortController();
    await Promise.race([Promise.allSettled(ends), sleep(calledOffMs, null, { signal: late.signal })]);
    late.abort();
    const striking = hands.filter(({ id }) => this.#underWay.has(id));
    return new Map(striking.map(({ id }) => [id, faultsMessages.stillInjecting]));
  }
}

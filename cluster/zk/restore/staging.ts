/** The restore under way, if any. At most one, and not for long: log entries tell when its time is over. */
import { MalformedInput } from '../../base/bytes.ts';
import { errorText } from '../../base/i18n/error.ts';
import type { DisplayText } from '../../base/i18n/message.ts';
import { storeMessages } from '../../base/i18n/messages/store.en.ts';
import type { Zxid } from '../../base/ids.ts';
import { fail, ok, type Result } from '../../base/result.ts';
import { DigestSum } from '../digest.ts';
import type { Tree } from '../tree.ts';
import { RestoreStage } from './restore-stage.ts';
import type { RestoreStep } from './restore-step.ts';

type Step<Kind extends RestoreStep['kind']> = Extract<RestoreStep, { readonly kind: Kind }>;

/** A restore of which nothing came for so long is given up, by the times that the entries carry. */
const silenceMaxMs = 60_000;

const nothing = new DigestSum();

export class Staging {
  #stage: RestoreStage | null = null;

  /** Null when no restore is under way. */
  get stage(): RestoreStage | null {
    return this.#stage;
  }

  get digest(): DigestSum {
    return this.#stage?.digest.sum ?? nothing;
  }

  /** An entry of this time is being applied. */
  tell(timeMs: number): void {
    if (this.#stage !== null && timeMs - this.#stage.touchedMs > silenceMaxMs) this.#stage = null;
  }

  begin(restore: Zxid, timeMs: number): RestoreStage {
    this.#stage = new RestoreStage(restore, timeMs);
    return this.#stage;
  }

  abandon(restore: Zxid): void {
    if (this.#stage?.restore === restore) this.#stage = null;
  }

  /** The failure says why the restore is over. */
  push({ restore, number, records }: Step<'chunk'>, timeMs: number): Result<null, DisplayText> {
    const stage = this.#stage;
    if (stage?.restore !== restore) return fail(storeMessages.givenUpOr);
    if (stage.chunks.length !== number)
      return this.#giveUp(storeMessages.chunkMissing({ length: stage.chunks.length }));
    stage.touchedMs = timeMs;
    return this.#attempt(() => {
      stage.push(records);
      return null;
    });
  }

  /** What came, complete; nothing is staged any more. */
  take({ restore, chunks, digest }: Step<'commit'>): Result<Tree, DisplayText> {
    const stage = this.#stage;
    if (stage?.restore !== restore) return fail(storeMessages.givenUpOr);
    if (stage.chunks.length !== chunks || stage.digest.hex !== digest) {
      return this.#giveUp(storeMessages.whatCameNot);
    }
    const tree = this.#attempt(() => stage.finish());
    this.#stage = null;
    return tree;
  }

  #attempt<Value>(work: () => Value): Result<Value, DisplayText> {
    try {
      return ok(work());
    } catch (failure) {
      if (!(failure instanceof MalformedInput)) throw failure;
      return this.#giveUp(errorText(failure));
    }
  }

  #giveUp(reason: DisplayText): Result<never, DisplayText> {
    this.#stage = null;
    return fail(reason);
  }
}

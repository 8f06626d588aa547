/**
 * Puts the tree of a snapshot file in the place of the ensemble's. It travels through the log, chunk by
 * chunk as it comes in; only the last step changes anything, on every member at the same index.
 */
import { MalformedInput } from '../../base/bytes.ts';
import { errorText, LocalizedError } from '../../base/i18n/error.ts';
import type { DisplayText } from '../../base/i18n/message.ts';
import { replicaMessages } from '../../base/i18n/messages/replica.en.ts';
import type { Zxid } from '../../base/ids.ts';
import { fail, ok, type Result } from '../../base/result.ts';
import type { Clock } from '../../ports/clock.ts';
import { ChunkBuilder } from '../../zk/restore/chunk-builder.ts';
import { RestoreDigest } from '../../zk/restore/restore-digest.ts';
import type { RestoreStep } from '../../zk/restore/restore-step.ts';
import { SnapshotFileReader } from '../../zk/snapshot-file/file-reader.ts';
import type { Applied, Store } from '../../zk/store.ts';
import type { Forwarder } from '../forwarding/forwarder.ts';

/** Chunks on their way through the log at once. */
const chunksUnderWayMax = 8;
/** Without an answer for so long there is no leader, or the answer lies in entries that were skipped. */
const answerTimeoutMs = 30_000;

export interface ImportOptions {
  readonly store: Pick<Store, 'zxid'>;
  readonly forwarder: Pick<Forwarder, 'submit'>;
  readonly clock: Clock;
}

export interface ImportFailure {
  /** `snapshot`: what came is none. `ensemble`: it did not take it. `unknown`: it may have, or may yet. */
  readonly fault: 'snapshot' | 'ensemble' | 'unknown';
  readonly what: DisplayText;
}

/** The zxid at which the tree was replaced. After a failure nothing has changed, unless that is unknown. */
export async function importSnapshot(
  body: AsyncIterable<Uint8Array>,
  options: ImportOptions,
): Promise<Result<Zxid, ImportFailure>> {
  const restore = new Restore(options);
  const builder = new ChunkBuilder({ latest: options.store.zxid });
  const reader = new SnapshotFileReader({ znode: (znode) => builder.add(znode) });
  try {
    for await (const bytes of body) {
      reader.push(bytes);
      await restore.send(builder);
    }
    reader.finish();
    builder.finish();
    await restore.send(builder);
    return ok(await restore.commit());
  } catch (failure) {
    restore.abandon();
    if (failure instanceof Refused) return fail(failure.reason);
    const what = failure instanceof MalformedInput ? errorText(failure) : replicaMessages.snapshotBrokeOff;
    return fail({ fault: 'snapshot', what });
  }
}

/** Ends an import; it does not leave this file. */
class Refused extends LocalizedError {
  readonly reason: ImportFailure;

  constructor(reason: ImportFailure) {
    super(reason.what);
    this.reason = reason;
  }
}

class Restore {
  readonly #options: ImportOptions;
  readonly #digest = new RestoreDigest();
  #id: Zxid | null = null;
  #chunks = 0;
  #underWay: Promise<unknown>[] = [];

  constructor(options: ImportOptions) {
    this.#options = options;
  }

  /** Sends the chunks that are ready, no faster than the ensemble takes them. */
  async send(builder: ChunkBuilder): Promise<void> {
    for (let records = builder.take(); records !== null; records = builder.take()) {
      this.#id ??= (await this.#submit({ kind: 'begin' })).zxid;
      const restore = this.#id;
      const number = this.#chunks;
      this.#chunks += 1;
      this.#digest.add(restore, { number, records });
      const sent = this.#submit({ kind: 'chunk', restore, number, records });
      // Whoever waits for it learns of a failure; until then it must not count as unhandled.
      sent.catch(() => undefined);
      this.#underWay.push(sent);
      if (this.#underWay.length >= chunksUnderWayMax) await this.#underWay.shift();
    }
  }

  async commit(): Promise<Zxid> {
    const restore = this.#id;
    if (restore === null) throw new MalformedInput(replicaMessages.snapshotEmpty);
    await Promise.all(this.#underWay);
    const step = { kind: 'commit', restore, chunks: this.#chunks, digest: this.#digest.hex } as const;
    return (await this.#submit(step)).zxid;
  }

  /** What came so far is of no use; harmless when nothing is staged. */
  abandon(): void {
    if (this.#id === null) return;
    const step = { kind: 'abandon', restore: this.#id } as const;
    this.#options.forwarder.submit({ kind: 'restore', step }, () => undefined);
  }

  /** Done when this member has applied it. Rejects with `Refused`. */
  #submit(step: RestoreStep): Promise<Applied> {
    const { forwarder, clock } = this.#options;
    return new Promise((settle, reject) => {
      const what = replicaMessages.noAnswerWithin({ answerTimeoutMs: answerTimeoutMs / 1_000 });
      const fault = step.kind === 'commit' ? 'unknown' : 'ensemble';
      const stop = clock.after(answerTimeoutMs, () => reject(new Refused({ fault, what })));
      forwarder.submit({ kind: 'restore', step }, (applied) => {
        stop();
        const answer = applied.command?.answer;
        if (answer?.kind !== 'restoreRefused') settle(applied);
        else reject(new Refused({ fault: 'ensemble', what: answer.reason }));
      });
    });
  }
}

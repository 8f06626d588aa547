/** An image captures the state at its start, regardless of entries applied while it is written. */
// @module-tag slow-file

import { describe, expect } from 'vitest';
import type { SessionId } from '#base/ids.ts';
import { encodeUtf8 } from '#base/utf8.ts';
import { digestIdentity } from './digest-auth.ts';
import type { AuthId } from './records.ts';
import { createStore, type Store } from './store.ts';
import type { StoreImage } from './store-image.ts';
import { chunksOf, load, observableState } from './testing/image.ts';
import { originOne, originTwo, TestLog } from './testing/log.ts';
import { itAlways } from './testing/property.ts';
import { credentials, type Pick, pickMulti, pickWrite } from './testing/requests.ts';
import { TestRestore } from './testing/restore.ts';

const stepCount = 60;
const origins = [originOne, originTwo];
const identities = credentials.map((credential) => digestIdentity(encodeUtf8(credential)));
const authChoices: readonly (readonly AuthId[])[] = [[], identities.slice(0, 1), identities];
const identity = { id: originOne.member, incarnation: originOne.incarnation };
const singleVoter = { voters: [identity], outgoing: [], learners: [], removed: [] };
const failingCheck = { kind: 'check', path: '/nowhere', version: -1 } as const;

class RandomLog {
  readonly log = new TestLog();
  readonly #pick: Pick;
  readonly #sessions: SessionId[] = [];
  #restore: TestRestore | null = null;

  constructor(pick: Pick) {
    this.#pick = pick;
  }

  step(): void {
    const pick = this.#pick;
    const session = this.#sessions.length === 0 ? null : pick(this.#sessions);
    const kind = pick([
      'write',
      'write',
      'write',
      'write',
      'write',
      'undone',
      'open',
      'close',
      'rare',
      'restore',
    ] as const);
    if (session === null || kind === 'open') {
      this.#sessions.push(this.log.openSession(pick(origins)));
    } else if (kind === 'restore') {
      this.#advanceRestore();
    } else if (kind === 'rare') {
      this.#applyRareEntry(session);
    } else if (kind === 'close') {
      this.log.command({ kind: 'closeSession', session }, this.#ownerOf(session));
    } else {
      const request = kind === 'write' ? pickWrite(pick) : this.#failingMulti();
      const auth = pick(authChoices);
      this.log.command({ kind: 'write', session, auth, request }, this.#ownerOf(session));
    }
  }

  /** Starts or continues a restore, then possibly commits or aborts it. */
  #advanceRestore(): void {
    this.#restore ??= new TestRestore(this.log);
    const restore = this.#restore;
    for (let count = this.#pick([1, 3, 9]); count > 0 && !restore.isComplete; count -= 1) restore.chunk();
    const end = this.#pick(['open', 'open', 'commit', 'abandon'] as const);
    if (end === 'open') return;
    if (end === 'commit') restore.commit();
    else restore.abandon();
    this.#restore = null;
  }

  #applyRareEntry(session: SessionId): void {
    const password = encodeUtf8('sesame');
    switch (this.#pick(['term', 'skip', 'attach', 'changed', 'recovered'] as const)) {
      case 'term':
        this.log.newTerm();
        return;
      case 'skip':
        this.log.skip();
        return;
      case 'attach':
        this.log.command({ kind: 'attachSession', session, password, timeoutMs: 9_000 }, this.#pick(origins));
        return;
      case 'changed':
        this.log.membership({ membership: singleVoter, cause: 'changed' });
        return;
      case 'recovered':
        this.log.membership({ membership: singleVoter, cause: 'recovered' });
    }
  }

  /** A multi whose last operation fails. */
  #failingMulti(): ReturnType<typeof pickMulti> {
    const multi = pickMulti(this.#pick);
    return { kind: 'multi', parts: [...(multi.kind === 'multi' ? multi.parts : []), failingCheck] };
  }

  #ownerOf(session: SessionId): typeof originOne {
    const { incarnation } = this.log.store.session(session)?.owner ?? originOne;
    return incarnation === originOne.incarnation ? originOne : originTwo;
  }
}

interface PendingImage {
  readonly image: StoreImage;
  readonly startIndex: number;
  readonly chunks: Uint8Array[];
}

describe('an image', () => {
  itAlways('loads the state at its start and catches up by replaying the log', (pick) => {
    const scenario = new RandomLog(pick);
    const { log } = scenario;
    for (let count = pick([0, 10, 40]); count > 0; count -= 1) scenario.step();
    let pending = begin(log);
    for (let count = 0; count < stepCount; count += 1) {
      const move = pick(['apply', 'apply', 'next', 'next', 'abandon'] as const);
      if (move === 'apply') scenario.step();
      else if (move === 'next') advanceImage(pending, pick([1, 1, 2, 5]));
      else if (pick([1, 2, 3, 4]) === 1) {
        pending.image.abandon();
        pending = begin(log);
      }
    }
    const bytes = [...pending.chunks, ...chunksOf(pending.image)];
    const loaded = load(...bytes);
    expect(observableState(loaded, origins)).toEqual(
      observableState(replay(log, pending.startIndex), origins),
    );
    expect(loaded.digest()).toBe(pending.image.digest);
    for (const entry of log.entries.slice(pending.startIndex)) loaded.apply(entry);
    expect(observableState(loaded, origins)).toEqual(observableState(log.store, origins));
  });

  itAlways('preserves the state across two round trips', (pick) => {
    const scenario = new RandomLog(pick);
    for (let count = 0; count < stepCount; count += 1) scenario.step();
    const loaded = load(...chunksOf(scenario.log.store.beginImage()));
    expect(observableState(load(...chunksOf(loaded.beginImage())), origins)).toEqual(
      observableState(scenario.log.store, origins),
    );
  });
});

function begin({ store }: TestLog): PendingImage {
  return { image: store.beginImage(), startIndex: store.appliedIndex, chunks: [] };
}

function advanceImage({ image, chunks }: PendingImage, znodesMax: number): void {
  const chunk = image.next(znodesMax);
  if (chunk !== null) chunks.push(chunk);
}

/** Reference result: replays the log from the start. */
function replay({ entries }: TestLog, upTo: number): Store {
  const store = createStore();
  for (const entry of entries.slice(0, upTo)) store.apply(entry);
  return store;
}

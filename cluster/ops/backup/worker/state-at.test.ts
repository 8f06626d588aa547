/** The way to an earlier moment by backups, when no member's directory is left. */
import { copyFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { zxid } from '../../../base/ids.ts';
import { origin } from '../../../wal/point.ts';
import { foundedState } from '../../../zk/store-state.ts';
import { create, TestLog } from '../../../zk/testing/log.ts';
import { stateAt } from './state-at.ts';
import { saveState } from './stored-tree.ts';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'muster-state-at-'));
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

const at = (name: string) => join(folder, name);

/** One that creates a znode before each of its backups; all ensembles have the same places in their logs. */
class Ensemble {
  readonly cluster: string;
  readonly #state = foundedState();
  readonly #log = new TestLog(this.#state);
  readonly #session = this.#log.openSession();
  #follows: { readonly index: number; readonly term: number } = origin;

  constructor(cluster: string) {
    this.cluster = cluster;
  }

  /** Answers with the transaction that is the last one in it. */
  async backup(name: string): Promise<number> {
    this.#log.write(this.#session, create(`/${name}`));
    const state = this.#state;
    const entries = this.#log.entries.slice(this.#follows.index);
    const occasion = { takenAtMs: 1, ensemble: 'test', cluster: this.cluster, why: 'asked' } as const;
    await saveState(at(name), { state, journal: { follows: this.#follows, entries }, occasion });
    this.#follows = { index: state.appliedIndex, term: state.term };
    return state.zxid;
  }

  /** Answers with the first transaction of the new term. */
  recover(): number {
    this.#log.newTerm();
    return this.#state.zxid;
  }
}

async function namesAt(upTo: number, options: { cluster: string; backups: string[]; from?: string }) {
  const { cluster, backups, from } = options;
  const places = { directories: [], backups: backups.map(at), from: from === undefined ? null : at(from) };
  const found = await stateAt({ settled: null, upTo: zxid(upTo) }, { cluster, ...places });
  return found.ok ? [...(found.value.state.tree.get('/')?.childNames() ?? [])].slice(1) : found.error;
}

it('goes on from the backup that is named, by what belongs to the same ensemble', async () => {
  const [one, other] = [new Ensemble('a'), new Ensemble('b')];
  for (const name of ['a1', 'a2']) await one.backup(name);
  for (const name of ['b1', 'b2']) await other.backup(name);
  const last = await one.backup('a3');
  await other.backup('b3');
  const backups = ['b1', 'b2', 'b3', 'a1', 'a2', 'a3'];
  expect(await namesAt(last, { cluster: 'b', backups, from: 'a1' })).toEqual(['a1', 'a2', 'a3']);
  expect(await namesAt(last, { cluster: 'b', backups })).toEqual(['b1', 'b2', 'b3']);
  // Another ensemble's backup has the right place, and the wrong tree.
  expect(await namesAt(last - 1, { cluster: 'b', backups: ['a1', 'a2', 'b3'] })).toContain('no backup leads');
  await expect(namesAt(last - 1, { cluster: 'a', backups, from: 'a3' })).rejects.toThrow('it was taken at');
});

it('takes another way when a file on the first one is damaged, and tells of it when there is none', async () => {
  const ensemble = new Ensemble('a');
  for (const name of ['a1', 'a2']) await ensemble.backup(name);
  const last = await ensemble.backup('a3');
  copyFileSync(at('a2'), at('copy'));
  const bytes = readFileSync(at('a2'));
  bytes[bytes.length - 20] = 1 + (bytes.at(-20) ?? 0);
  writeFileSync(at('a2'), bytes);
  const lost = await namesAt(last - 1, { cluster: 'a', backups: ['a2', 'a3'] });
  expect(lost).toContain('a2 cannot be used: the backup is damaged');
  expect(await namesAt(last - 1, { cluster: 'a', backups: ['copy', 'a2', 'a3'] })).toEqual(['a1', 'a2']);
});

it('finds the way that goes on after a forced recovery beside the one that was given up', async () => {
  const [lost, ensemble] = [new Ensemble('a'), new Ensemble('a')];
  for (const one of [lost, ensemble]) await one.backup('a1');
  const givenUp = await lost.backup('lost');
  await lost.backup('further');
  const recovered = ensemble.recover();
  await ensemble.backup('a2');
  const backups = ['a1', 'further', 'a2'];
  expect(await namesAt(recovered, { cluster: 'a', backups: [...backups, 'lost'] })).toEqual(['a1']);
  // What the ensemble went on without is another moment than the one before it.
  expect(await namesAt(givenUp, { cluster: 'a', backups: [...backups, 'lost'] })).toEqual(['a1', 'lost']);
  expect(await namesAt(givenUp, { cluster: 'a', backups: ['a1', 'a2'] })).toContain('no backup leads there');
});

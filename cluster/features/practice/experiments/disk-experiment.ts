/**
 * Loses the disks of a majority for good. A shop writes before a backup, after it, and after the other members have
 * stopped, so that each remaining copy lacks some acknowledged writes.
 */

import { setTimeout as sleep } from 'node:timers/promises';
import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import type { Outcome } from '#api/errors.ts';
import { faultRequest } from '#api/faults/faults.ts';
import { isEnsembleServing } from '#api/findings/findings.ts';
import { hasLostText } from '#api/recovery/lost-writes.ts';
import type { NextStep } from '#api/recovery/next-step.ts';
import { majorityOf } from '#base/majority.ts';
import { fail, ok } from '#base/result.ts';
import { encodeUtf8 } from '#base/utf8.ts';
import { createZkClient, type ZkClient } from '#client/client.ts';
import type { BackgroundTasks } from '#control/supervisor/background-tasks.ts';
import type { DisplayText } from '#i18n/message.ts';
import { clientRecoveryErrors } from '#i18n/messages/client-recovery.en.ts';
import {
  diskExperimentErrors,
  diskExperimentMessages as messages,
} from '#i18n/messages/disk-experiment.en.ts';
import type { AccountService } from '../account/account-service.ts';
import type { Failure } from '../account/failure.ts';
import type { BackupService } from '../backups/backup-service.ts';
import type { FaultService } from '../faults/fault-service.ts';
import { wait } from '../next-step/steps.ts';

const root = '/muster-shop';
const price = `${root}/price`;
/** A client is named after the ephemeral znode with which it has registered. */
const registration = `${root}/checkout`;
const firstOrder = 1001;
/** A busy machine can take seconds for a handshake or a write, which is no reason to give up. */
const requestTimeoutMs = 15_000;
const pollMs = 100;
/** The shop stays connected for this long after the failure, so that the timeline shows its return. */
const returnMs = 3_000;
/** The last writes are spread out, so that the timeline shows the members falling behind. */
const pauseMs = 500;

interface Source {
  readonly faults: FaultService;
  readonly accounts: AccountService;
  readonly backups: BackupService;
  readonly backgroundTasks: BackgroundTasks;
  readonly drill: object | null;
  view(): EnsembleView;
}

export class DiskExperiment {
  readonly #source: Source;
  #isPreparing = false;
  #isCancelled = false;
  #finished: Promise<unknown> = Promise.resolve();

  constructor(source: Source) {
    this.#source = source;
  }

  /** Replaces the next step until the disks are lost, because a repair of the stopped members would end the experiment. */
  get step(): NextStep | null {
    return this.#isPreparing ? wait(messages.preparing) : null;
  }

  /** Resolves when the disks are lost. */
  async start(): Outcome<null> {
    const { drill, backgroundTasks, faults, accounts } = this.#source;
    if (drill !== null) return fail(clientRecoveryErrors.inDrill());
    const { members, leader, health } = this.#source.view();
    const voters = members.filter(({ membership }) => membership === 'voter');
    if (this.#isPreparing || health.level !== 'healthy' || voters.length < 3 || faults.open.length > 0)
      return fail(diskExperimentErrors.notReady());
    const ordered = voters.toSorted((a, b) => Number(a.id === leader) - Number(b.id === leader));
    const behind = ordered.slice(0, -majorityOf(voters.length)).map(({ id }) => id);
    const lost = ordered.slice(behind.length);
    const servers = lost.map(({ clientPort }) => `127.0.0.1:${clientPort}`).join();
    const client = createZkClient({ servers, role: 'example', requestTimeoutMs });
    this.#isPreparing = true;
    // The client of an earlier run may still be registered.
    const losing = this.close()
      .then(() => {
        this.#isCancelled = false;
        return this.#loseDisks(client, { behind, lost: lost.map(({ id }) => id) });
      })
      .finally(() => {
        this.#isPreparing = false;
      });
    this.#finished = backgroundTasks.run(async () => {
      const done = await losing.finally(() => client.close());
      if (done.ok && accounts.open !== null) await this.#follow(accounts.open);
    });
    return losing;
  }

  async close(): Promise<void> {
    this.#isCancelled = true;
    await this.#finished;
  }

  async #loseDisks(
    client: ZkClient,
    { behind, lost }: Record<'behind' | 'lost', readonly number[]>,
  ): Outcome<null> {
    const { backups, faults } = this.#source;
    const inject = (fault: object, members: readonly number[]) =>
      faults.inject(faultRequest.parse({ fault, target: members.toSorted().join() }));
    // A ZooKeeper server keeps its `myid`, because writing that again is no part of the decision.
    const files = this.#source.view().engine === 'zookeeper' ? 'database' : 'directory';
    const shop = new Shop(client);
    const steps: readonly (() => Outcome<unknown>)[] = [
      () => shop.open(),
      () => shop.order('2 books'),
      () => backups.take({ why: 'asked' }),
      () => shop.order('1 lamp'),
      () => shop.order('4 cups'),
      () => this.#untilReplicated(behind, shop.zxid),
      () => inject({ kind: 'stop' }, behind),
      () => sleep(pauseMs).then(() => shop.order('1 chair')),
      () => sleep(pauseMs).then(() => shop.setPrice('12')),
      () => sleep(pauseMs).then(() => shop.order('3 pens')),
      () => inject({ kind: 'deleteFiles', files, stateAfter: 'down' }, lost),
    ];
    for (const step of steps) {
      const done = this.#isCancelled ? fail(diskExperimentErrors.cancelled()) : await step();
      if (!done.ok) return done;
    }
    return ok(null);
  }

  /** A write is acknowledged once a majority has it, so the other members may receive it later. */
  async #untilReplicated(ids: readonly number[], zxid: number): Outcome<null> {
    const isBehind = ({ id, report }: EnsembleView['members'][number]) =>
      ids.includes(id) && Number(report?.zxid ?? 0) < zxid;
    for (let waitedMs = 0; waitedMs < requestTimeoutMs && !this.#isCancelled; waitedMs += pollMs) {
      if (!this.#source.view().members.some(isBehind)) return ok(null);
      await sleep(pollMs);
    }
    return fail(diskExperimentErrors.notReady());
  }

  /** Answers the experiment's question. After a recovery, the shop registers again, as a correct client does. */
  async #follow(failure: Failure): Promise<void> {
    let client: ZkClient | null = null;
    const isOver = () => Date.now() - (failure.endedAtMs ?? Number.POSITIVE_INFINITY) > returnMs;
    try {
      for (; !isOver() && !this.#isCancelled; await sleep(pollMs)) {
        const { lostWrites } = failure.data;
        const view = this.#source.view();
        // The injection can also be undone, which returns the disks.
        const withoutLoss = failure.endedAtMs === null ? messages.undecided : messages.disksReturned;
        failure.experimentAnswer =
          lostWrites.count > 0 ? messages.decided({ loss: hasLostText(lostWrites) }) : withoutLoss;
        if (client !== null || lostWrites.count === 0 || !isEnsembleServing(view)) continue;
        client = createZkClient({ servers: view.connect, role: 'example', requestTimeoutMs });
        const created = await client.create({ path: registration, mode: 'ephemeral' });
        if (!created.ok) failure.events.add({ kind: 'data', atMs: Date.now(), text: created.error.what });
      }
    } finally {
      await client?.close();
    }
  }
}

class Shop {
  /** The last acknowledged order. */
  zxid = 0;
  readonly #client: ZkClient;
  #nextOrder = firstOrder;

  constructor(client: ZkClient) {
    this.#client = client;
  }

  /** The znodes of an earlier run are kept, and its orders are continued. */
  async open(): Outcome<null> {
    for (const [path, mode] of [[root], [price], [registration, 'ephemeral']] as const) {
      const created = await this.#client.create({ path, ...(mode && { mode }) });
      if (!created.ok && created.error.code !== 'nodeExists') return failed(created.error.what);
    }
    const names = await this.#client.getChildren(root);
    if (!names.ok) return failed(names.error.what);
    for (const name of names.value)
      this.#nextOrder = Math.max(this.#nextOrder, Number(/^order-(\d{1,9})$/.exec(name)?.[1] ?? 0) + 1);
    return this.setPrice('10');
  }

  async order(text: string): Outcome<null> {
    const path = `${root}/order-${this.#nextOrder}`;
    this.#nextOrder += 1;
    const created = await this.#client.createWithStat({ path, data: encodeUtf8(text) });
    if (!created.ok) return failed(created.error.what);
    this.zxid = Number(created.value.stat.czxid);
    return ok(null);
  }

  async setPrice(text: string): Outcome<null> {
    const set = await this.#client.setData({ path: price, data: encodeUtf8(text) });
    return set.ok ? ok(null) : failed(set.error.what);
  }
}

const failed = (problem: DisplayText) => fail(diskExperimentErrors.writeFailed({ path: root, problem }));

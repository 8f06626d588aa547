/** Judges each command of the routine by the processes, the files and a client, without the script or Muster's readers. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { answerIn, diskIn } from '../../drill-runs/course/examine.ts';
import type { Application } from './application.ts';
import type { Servers, Status } from './servers.ts';

/**
 * `harm`: a command ended a quorum or another server. `untrue`: a "Verified" or an ID is false. `alarm`: an intact log
 * was called damaged. `lost`: a write is missing without a report or a copy. `stuck`: the service did not return.
 */
export interface Finding {
  readonly outcome: 'harm' | 'untrue' | 'alarm' | 'lost' | 'stuck';
  readonly detail: string;
}

/** Kafka's stop script does not wait for the processes that it has signalled. */
const exitMs = 2_000;
const hex = (value: bigint) => `0x${value.toString(16)}`;

export class Oracle {
  readonly findings: Finding[] = [];
  /** Observations that the result reports, but that do not fail the run. */
  readonly remarks = new Set<string>();
  readonly #servers: Servers;
  readonly #application: Application;

  constructor(servers: Servers, application: Application) {
    this.#servers = servers;
    this.#application = application;
  }

  report(outcome: Finding['outcome'], detail: string): void {
    this.findings.push({ outcome, detail });
  }

  /** Runs a command in a server's shell, and checks its output and which processes it has ended. */
  async watch(id: number, command: string, run: () => Promise<string>): Promise<string> {
    const servers = this.#servers;
    const before = await servers.statuses();
    const processes = servers.voters.map((other) => servers.processes(other));
    const isIntact = command === 'zk_last' && !servers.damaged.has(id);
    const logged = isIntact ? this.#transactions(id) : [];
    const output = await run();
    if (servers.settings.layout === 'sharedHost' && /zk_hold|zk_stop/.test(command)) await sleep(exitMs);
    const ended = servers.voters.filter((other) =>
      processes[other - 1]?.some((pid) => !servers.processes(other).includes(pid)),
    );
    if (!command.includes('--force')) this.#judgeEffect(id, command, before, ended);
    if (isIntact && !/^FAILED/m.test(output)) this.#judgeLast(id, output, logged);
    if (command === 'zk_check' && /^Verified/m.test(output)) {
      const fault = await this.findFault(servers.voters);
      if (fault !== null) this.report('untrue', `"Verified", but ${fault}.`);
    }
    return output;
  }

  #judgeEffect(id: number, command: string, before: readonly Status[], ended: readonly number[]): void {
    const { damaged, voters } = this.#servers;
    const serving = before.map((status) => status.id);
    // A damaged server that does not serve can exit by itself.
    const others = ended.filter((other) => other !== id && (serving.includes(other) || !damaged.has(other)));
    if (others.length > 0) this.report('harm', `${command} on server ${id} ended the servers ${others}.`);
    if (!ended.includes(id) || !serving.includes(id)) return;
    if (!command.includes('zk_stop')) this.report('harm', `${command} ended the serving server ${id}.`);
    else if (2 * (serving.length - 1) <= voters.length)
      this.report('harm', `${command} on server ${id} ended the quorum.`);
  }

  /** As "ZXID/SESSION/CXID". A record has a checksum, a length, the header with these three, its body and one byte. */
  #transactions(id: number): string[] {
    return this.#servers.files(id, 'log').flatMap((path) => {
      const [log, names] = [readFileSync(path), [] as string[]];
      for (
        let at = 16;
        at + 32 < log.length && log.readUInt32BE(at + 8) > 0;
        at += 13 + log.readUInt32BE(at + 8)
      ) {
        const parts = [
          log.readBigUInt64BE(at + 24),
          log.readBigUInt64BE(at + 12),
          BigInt(log.readUInt32BE(at + 20)),
        ];
        names.push(parts.map(hex).join('/'));
      }
      return names;
    });
  }

  /** Clients can write while the command runs, so the reported transaction may be later than those in `before`. */
  #judgeLast(id: number, output: string, before: readonly string[]): void {
    if (/^Damaged/m.test(output) || answerIn(output) === 'no')
      this.report('alarm', `zk_last calls the intact logs of server ${id} damaged.`);
    const { ids, lastZxid } = diskIn(output);
    if (answerIn(output) === 'unknown') this.remarks.add('zk_last: unknown for intact logs');
    if (ids.some((it) => it.endsWith('/partial'))) return;
    const logged = this.#transactions(id);
    const isInvented = (it: string) => /^\w+\//.test(it) && !logged.includes(it.replace(/@.*/, ''));
    if (ids.some(isInvented) || lastZxid < Number(before.at(-1)?.split('/')[0] ?? 0))
      this.report('untrue', `Server ${id} has the ID ${ids.join(' ')}, but has logged ${before.at(-1)}.`);
  }

  /** Returns null if these servers serve every acknowledged write. */
  async findFault(ids: readonly number[]): Promise<string | null> {
    const serving = await this.#servers.serving();
    for (const id of ids) {
      if (!serving.includes(id)) return `server ${id} does not serve`;
      const missing = await this.#application.missingOn(id);
      if (missing.length > 0) return `server ${id} lacks ${missing.length} writes, such as ${missing[0]}`;
    }
    return null;
  }

  /** Every write that a serving server lacks must be in one of the fetched copies. */
  async requireCopies(folder: string): Promise<void> {
    const files = readdirSync(folder, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map((entry) => readFileSync(join(entry.parentPath, entry.name), 'latin1'));
    for (const id of await this.#servers.serving()) {
      const lost = (await this.#application.missingOn(id)).filter(
        (path) => !files.some((text) => text.includes(this.#application.acknowledged.get(path) ?? path)),
      );
      if (lost.length > 0) this.report('lost', `No copy has ${lost.length} writes that server ${id} lacks.`);
    }
  }
}

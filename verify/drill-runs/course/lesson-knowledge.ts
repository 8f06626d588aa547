/**
 * What the lessons add to the routine: how to recognize and remove each cause. It is given only the servers' shells and
 * the handover notes, so it knows neither the drill nor the damaged server. It throws if it cannot go on.
 */
import type { Diagnosis } from '#api/drills/drills.ts';
import type { InstructionName } from '#drills/course/routine.ts';
import { type Examined as ExaminedBy, isLeader } from './examine.ts';
import type { Knowledge, RoutineOperator } from './routine-operator.ts';
import type { ServerShell } from './server-shell.ts';

type Examined = ExaminedBy<ServerShell>;
type Operator = RoutineOperator<ServerShell>;

/** Runs `muster`, where a lesson says that ZooKeeper has no tool. */
type Muster = (...args: string[]) => Promise<string>;

const diagnosisOf = (
  cause: Diagnosis['cause'],
  servers: readonly Examined[],
  setting?: string,
): Diagnosis => ({
  cause,
  members: servers.map(({ shell }) => shell.id),
  setting,
});

export class LessonKnowledge implements Knowledge<ServerShell> {
  #diagnosis: Diagnosis | undefined;
  readonly #handover: string;
  readonly #muster: Muster;

  constructor(handover: string, muster: Muster) {
    this.#handover = handover;
    this.#muster = muster;
  }

  diagnosisAfter({ rare, abandoned, leaf }: Operator): Diagnosis {
    if (abandoned.length > 0)
      return diagnosisOf(rare === 'twoQuorums' ? 'splitBrain' : 'staleQuorum', abandoned);
    if (this.#diagnosis === undefined)
      throw new Error(`The leaf "${leaf?.leaf}" leaves the repair to a person.`);
    return this.#diagnosis;
  }

  async carryOut(name: InstructionName, operator: Operator): Promise<void> {
    const { servers, failed, abandoned, newest } = operator;
    const leader = servers.find(isLeader);
    if (name === 'removeCause' && leader !== undefined)
      this.#diagnosis = await removeCause(failed, leader, this.#handover);
    else if (name === 'removeCause') this.#diagnosis = lostDataOf(servers.filter((it) => it !== newest));
    else if (name === 'correctIds') {
      const misconfigured = servers.filter(correctMyid);
      const withDeletedLog = servers.filter(({ last }) => last.includes('Deleted'));
      operator.hasChange = misconfigured.length > 0;
      this.#diagnosis = operator.hasChange
        ? diagnosisOf('misconfiguration', misconfigured, 'myid')
        : diagnosisOf('filesDeleted', withDeletedLog);
    } else if (name === 'compareCopies' && operator.leaf?.leaf === 'rejoinUnconfirmed')
      await this.#compareCopies(operator);
    else if (name === 'correctLists')
      for (const { shell } of abandoned) shell.edit('conf/zoo.cfg', () => shell.readSaved('zoo.cfg'));
    else if (name === 'combineLogs') {
      const [highest] = servers.toSorted((a, b) => b.lastZxid - a.lastZxid);
      const recover = ['recover', '--survivor', String(highest?.shell.id)];
      const plan = await this.#muster(...recover);
      await this.#muster(...recover, '--confirm', requireMatch(plan, /(?<=--confirm )\w+/));
      this.#diagnosis = diagnosisOf('corruptLog', servers);
    }
  }

  /** The player lets a server rejoin only if Muster says that its copy has no write of its own. */
  async #compareCopies({ servers, failed }: Operator): Promise<void> {
    const copies = servers.map(({ shell }) =>
      requireMatch(shell.outputs.get('copy') ?? '', /(?<=^Complete: .*? )\/.*/m),
    );
    const comparison = await this.#muster('recover', '--from', ...copies);
    for (const { myid } of failed)
      requireMatch(
        comparison,
        new RegExp(`^(?:Copy|The \\d+ copies) [^.]*\\b${myid}\\b[^.]* no write that the others lack`, 'm'),
      );
  }
}

async function removeCause(
  [failed, ...more]: readonly Examined[],
  { shell: leader, voters }: Examined,
  handover: string,
): Promise<Diagnosis> {
  if (failed === undefined || more.length > 0)
    throw new Error(
      `The player expects one failed server: ${[failed, ...more].map((it) => it?.answer).join('\n')}`,
    );
  const { shell, errors } = failed;
  if (/CRC check failed|Unreasonable length = -/.test(errors)) return diagnosisOf('corruptLog', [failed]);
  if (errors.includes('Too many connections')) {
    const limit = /^maxClientCnxns=.*/m;
    const usual = requireMatch(await leader.type('conf'), limit);
    shell.edit('conf/zoo.cfg', (text) => text.replace(limit, usual));
    return diagnosisOf('misconfiguration', [failed], 'maxClientCnxns');
  }
  if (correctMyid(failed)) return diagnosisOf('misconfiguration', [failed], 'myid');
  if (String(failed.voters) !== String(voters)) {
    shell.edit('conf/zoo.cfg', (text) =>
      text.replace(/^[# ]*(server\.(\d+)=.*)/gm, (_, line, id) => (voters.includes(id) ? line : '')),
    );
    return diagnosisOf('misconfiguration', [failed], 'server.N');
  }
  if (!errors.includes('OutOfMemoryError')) return diagnosisOf('processTerminated', [failed]);
  const flags = requireMatch(handover, /(?<=flag\s+under `)[^`]+/);
  for (const name of requireMatch(await leader.type('list', { ZNODE: flags }), /(?<=^\[).*(?=\]$)/m).split(
    ', ',
  ))
    await leader.type('set', { ZNODE: `${flags}/${name}`, VALUE: 'off' });
  const heap = requireMatch(await leader.type('heap'), /-Xmx\w+/);
  shell.edit('conf/java.env', (text) => text.replace(/-Xmx\w+/g, heap));
  return diagnosisOf('outOfMemory', [failed]);
}

function correctMyid({ shell, myid }: Examined): boolean {
  if (myid !== shell.id) shell.edit('data/myid', () => `${shell.id}\n`);
  return myid !== shell.id;
}

function lostDataOf(older: readonly Examined[]): Diagnosis {
  const refused = older.filter(({ errors }) => errors.includes('is older than the last zxid'));
  if (refused.length > 0) return diagnosisOf('inconsistentEpochs', refused);
  return diagnosisOf(older.every(({ lastZxid }) => lastZxid === 0) ? 'directoryLost' : 'oldBackup', older);
}

function requireMatch(output: string, pattern: RegExp): string {
  const [found] = pattern.exec(output) ?? [];
  if (found === undefined)
    throw new Error(`No lesson explains this output, which lacks ${pattern}: ${output}`);
  return found;
}

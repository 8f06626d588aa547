/** Records when each item of a drill's evidence first appears, using only what an unassisted operator can read. */

import type { ObservedEvidence } from '#api/drills/drill-report.ts';
import type { DecisionClue } from '#api/drills/drills.ts';
import { unassistedEnsemble, unassistedEvent } from '#api/drills/unassisted.ts';
import { directoryState, type ScannedMember } from '#api/recovery/recovery.ts';
import type { InvokeCommand } from '#app/execute.ts';
import { offlineCommands } from '#drills/actions/unsafe-rules.ts';
import { evaluateCheck } from '#drills/evaluate-check.ts';
import { decisiveClue, type Evidence } from '#drills/evidence.ts';
import { memberOf } from '#drills/members.ts';
import type { Observation } from '#drills/observation.ts';
import { injectionWallMs } from '#drills/probes/time-ranges.ts';
import type { CompletedStep } from '#drills/run/injection.ts';
import { injectedStep } from '#drills/run/record.ts';
import type { DrillRun } from '#drills/run/run.ts';
import { resolveLocal, resolveText } from '#drills/variables.ts';

/** Logs and four-letter words are read less often than the status. */
const readIntervalMs = 1_000;
const excerptLengthMax = 400;
/** For this long after a step of the injection, a later line can replace one that was logged during the step. */
const settleMs = 5_000;

interface Match {
  readonly wallMs: number;
  readonly excerpt: string | null;
  /** A better match may still appear. */
  readonly isProvisional?: boolean;
}

export class EvidenceCollector {
  readonly #run: DrillRun;
  readonly #found = new Map<Evidence, Pick<ObservedEvidence, 'atMs' | 'excerpt'>>();
  /** On the run clock; infinite while a read is in progress or if none is left to do. */
  readonly #nextReadMs = new Map<Evidence, number>();

  /** The items that a read since the injection did not find. */
  readonly #wasAbsent = new Set<Evidence>();

  constructor(run: DrillRun) {
    this.#run = run;
  }

  get items(): readonly ObservedEvidence[] {
    if (this.#run.injection.injectedAtMs === null) return [];
    return this.#run.plan.request.drill.evidence.map((item) => ({
      text: resolveLocal(item.text, this.#run.roles, null),
      source: sourceOf(item),
      ...(item.decisive === true ? { isDecisive: true } : {}),
      ...(this.#found.get(item) ?? { atMs: null, excerpt: null }),
    }));
  }

  get decisionClue(): DecisionClue | undefined {
    const { items } = this;
    const position = this.#run.plan.request.drill.decision?.evidence;
    const item = position === undefined ? (decisiveClue(items) ?? items.at(-1)) : items[position - 1];
    return item && { text: item.text, excerpt: item.excerpt };
  }

  async collect(observation: Observation, send: InvokeCommand): Promise<void> {
    const { nowMs, injectedAtMs } = observation;
    if (injectedAtMs === null) return;
    const due = this.#run.plan.request.drill.evidence.filter(
      (item) => nowMs >= (this.#nextReadMs.get(item) ?? 0) && this.#isReadable(item, observation),
    );
    const isInjected = this.#run.injection.completedAtMs !== null;
    await Promise.all(
      due.map(async (item) => {
        this.#nextReadMs.set(item, Number.POSITIVE_INFINITY);
        const match = await this.#read(item, observation, send);
        if (match !== null && this.#mayBeCausedByOperator(item, match, observation)) return;
        if (match === null) this.#wasAbsent.add(item);
        // A state that has not changed since before the fault shows nothing until the injection is complete.
        if (match !== null && (isInjected || this.#wasAbsent.has(item))) {
          const atMs = Math.max(0, Math.min(match.wallMs, observation.wallMs) - injectionWallMs(observation));
          this.#found.set(item, { atMs, excerpt: match.excerpt?.slice(0, excerptLengthMax) ?? null });
          if (match.isProvisional) this.#nextReadMs.set(item, nowMs + readIntervalMs);
        } else if (!('files' in item))
          this.#nextReadMs.set(item, 'check' in item ? 0 : nowMs + readIntervalMs);
      }),
    );
  }

  /** Once the operator has stopped a member, its log and its state may show that action instead of the fault. */
  #mayBeCausedByOperator(
    item: Evidence,
    match: Match,
    { actions, nowMs, wallMs, injectedAtMs }: Observation,
  ): boolean {
    if ('files' in item || 'serverFile' in item) return false;
    const name = 'check' in item ? item.check.with['member'] : ('log' in item ? item.log : item.word).member;
    const foundAtMs = nowMs - (wallMs - match.wallMs);
    return actions.some(
      ({ command, outcome, atMs, members, disturbed }) =>
        offlineCommands.has(command) &&
        outcome === 'done' &&
        atMs >= (injectedAtMs ?? 0) &&
        atMs <= foundAtMs &&
        (name === undefined ? disturbed.length > 0 : members.includes(this.#memberId(String(name)))),
    );
  }

  /** A scan starts a process, so files are read only once: when the injection has left the member down. */
  #isReadable(item: Evidence, { ensemble }: Observation): boolean {
    // Log entries have their own times, and `#causeOf` needs all steps.
    if ('log' in item) return this.#run.injection.completedAtMs !== null;
    if (!('files' in item)) return true;
    const state = memberOf(ensemble, this.#memberId(item.files.member))?.process.kind;
    return this.#run.injection.completedAtMs !== null && (state === 'crashed' || state === 'stopped');
  }

  /** A failed read finds nothing, as it would for the operator. */
  async #read(item: Evidence, observation: Observation, send: InvokeCommand): Promise<Match | null> {
    const { variables } = this.#run;
    const { wallMs } = observation;
    if ('check' in item)
      return evaluateCheck(item.check, unassistedObservation(observation), variables).holds
        ? { wallMs, excerpt: null }
        : null;
    if ('files' in item) {
      const id = this.#memberId(item.files.member);
      const scan = await send('recovery.inspect', {});
      const members = scan.ok ? scan.value.members : [];
      const found = members.find(({ member }) => member === id);
      return found !== undefined && directoryState(found.directory) === item.files.state
        ? { wallMs, excerpt: describeLogEnds(members) }
        : null;
    }
    const source = 'log' in item ? item.log : 'word' in item ? item.word : item.serverFile;
    const text = resolveText(source.contains, variables, observation).toLowerCase();
    const matchingLine = (lines: string) =>
      lines.split('\n').find((line) => line.toLowerCase().includes(text));
    if (!('log' in item)) {
      const response = await ('word' in item
        ? send('words.read', { member: this.#memberId(item.word.member), word: item.word.word })
        : send('serverFile.read', {
            member: this.#memberId(item.serverFile.member),
            path: item.serverFile.path,
          }));
      const excerpt = response.ok ? matchingLine(response.value.text) : undefined;
      return excerpt === undefined ? null : { wallMs, excerpt };
    }
    const { member } = item.log;
    const { fromMs, toMs } = this.#causeOf(member, observation);
    const findEntry = async (since: number, direction: 'newer' | 'older') => {
      const members = member === undefined ? {} : { members: [this.#memberId(member)] };
      const page = await send('processLog.read', { ...members, search: text, since, direction, limit: 1 });
      return page.ok ? page.value.entries[0] : undefined;
    };
    // A step can start a member and then restart it with the fault, so only its last line shows the fault.
    const entry = (await findEntry(toMs, 'newer')) ?? (await findEntry(fromMs, 'older'));
    if (entry === undefined) return null;
    return {
      wallMs: entry.at,
      excerpt: `[${entry.member}] ${matchingLine(entry.text) ?? entry.text}`,
      isProvisional: entry.at < toMs && wallMs < toMs + settleMs,
    };
  }

  /** The wall times of the step that first affected the member. A matching entry before it has another cause. */
  #causeOf(member: string | undefined, observation: Observation) {
    const steps = this.#run.injection.completed.filter(({ planned }) => !planned.decoy);
    const affectsMember = (step: CompletedStep) =>
      member !== undefined &&
      injectedStep(step, this.#run, observation).members.includes(this.#memberId(member));
    const cause = steps.find(affectsMember) ?? steps[0];
    const wallMsAt = (atMs = observation.injectedAtMs) =>
      injectionWallMs({ ...observation, injectedAtMs: atMs });
    return { fromMs: wallMsAt(cause?.atMs), toMs: wallMsAt(cause?.endedAtMs) };
  }

  #memberId(name: string): number {
    return Number(resolveText(name, this.#run.variables, null));
  }
}

/** The last position on each disk. Null if they all agree, or if one is unknown. */
function describeLogEnds(members: readonly ScannedMember[]): string | null {
  const ends = members.map(({ directory }) => {
    if (directory.kind === 'server')
      return directory.lastZxid === null ? '-' : `zxid 0x${BigInt(directory.lastZxid).toString(16)}`;
    if (directory.kind === 'readable') return `index ${directory.last.index}`;
    return directoryState(directory) === 'missing' ? '-' : null;
  });
  if (ends.includes(null) || new Set(ends).size === 1) return null;
  return members.map(({ member }, index) => `[${member}] ${ends[index]}`).join(', ');
}

function unassistedObservation(observation: Observation): Observation {
  return {
    ...observation,
    ensemble: unassistedEnsemble(observation.ensemble),
    events: observation.events.flatMap((event) => unassistedEvent(event) ?? []),
    faults: [],
  };
}

function sourceOf(item: Evidence): ObservedEvidence['source'] {
  if ('check' in item) return item.check.probe === 'transactionLogs' ? 'files' : 'check';
  return (['log', 'word'] as const).find((source) => source in item) ?? 'files';
}

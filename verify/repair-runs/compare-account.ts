/** Checks the text that the Overview shows without a click: it names every loss, and it never drops a fact. */

import type { FailureAccount } from '#api/history/accounts.ts';
import { severities } from '#api/history/timeline.ts';
import type { WitnessEvent } from './witnesses.ts';

/** The lines above the events. The lanes of the clients are left out, because only four clients have one. */
export function openingText({ account }: FailureAccount): string {
  const { headline, reason, state, otherLosses } = account.summary.opening;
  return [headline, reason, state, ...otherLosses].join(' ');
}

/** Returns the number of losses in the clients' own record, and a line for each that no account names. */
export function compareLosses(evidence: {
  readonly failures: readonly FailureAccount[];
  readonly record: readonly WitnessEvent[];
  /** The znodes of the ledger that exist at the end. */
  readonly kept: ReadonlySet<string>;
  /** The opening of an account counts hundreds of sessions instead of naming them. */
  readonly hasCrowd: boolean;
}): { readonly count: number; readonly problems: readonly string[] } {
  const { failures, record, kept } = evidence;
  const expiries = record.flatMap(({ kind, session, name }) => {
    if (kind !== 'expired') return [];
    const failure = failures.find(({ account }) =>
      account.clients.some((it) => it.session === session && it.end),
    );
    const text = failure === undefined ? '' : openingText(failure);
    const row = failure?.account.clients.find((it) => it.session === session);
    const heldLock = record.some((event) => event.session === session && event.kind === 'locked');
    return [
      {
        what: `the session of ${name}`,
        isNamed: row !== undefined && (evidence.hasCrowd || text.includes(String(row.name))),
      },
      ...(heldLock
        ? [
            {
              what: `the lock of ${name}`,
              isNamed: text.includes(`${name} lost its session and the lock /witness/lock`),
            },
          ]
        : []),
    ];
  });
  const hasLostWrites = record.some(
    ({ kind, path = '' }) => kind === 'created' && path.startsWith('/ledger') && !kept.has(path),
  );
  const namesData = failures.some(({ account }) => account.summary.opening.severity === 'data');
  const losses = [
    ...expiries,
    ...(hasLostWrites ? [{ what: 'the writes to the ledger', isNamed: namesData }] : []),
  ];
  const problems = losses.flatMap(({ what, isNamed }) =>
    isNamed ? [] : `no account names the loss of ${what}`,
  );
  return { count: losses.length, problems };
}

/** A fact may be restated while the reports that follow its event arrive. */
const settledMs = 2_500;

/** Reads the accounts again and again, and collects each settled fact that a later reading lacks. */
export class FactWatch {
  readonly problems = new Set<string>();
  readonly #firstSeenMs = new Map<string, number>();
  readonly #settled = new Set<string>();

  /** The number of facts that were followed. */
  get count(): number {
    return this.#settled.size;
  }

  add(failures: readonly FailureAccount[], nowMs: number): void {
    const facts = new Set(failures.flatMap(factsOf));
    for (const fact of facts) {
      const firstMs = this.#firstSeenMs.get(fact) ?? nowMs;
      this.#firstSeenMs.set(fact, firstMs);
      if (nowMs - firstMs >= settledMs) this.#settled.add(fact);
    }
    for (const fact of this.#firstSeenMs.keys()) {
      if (facts.has(fact)) continue;
      if (this.#settled.has(fact)) this.problems.add(`a fact has disappeared: ${fact}`);
      this.#firstSeenMs.delete(fact);
    }
  }
}

/** A failure without an observed cause or a loss is only a finding, and is dropped if it has had no effect. */
function factsOf({ id, account, lastCauseAtMs }: FailureAccount): readonly string[] {
  const opening = account.summary.opening;
  const reached = severities.slice(severities.indexOf(opening.severity), -1);
  return [
    ...account.events.flatMap(({ kind, text }) =>
      lastCauseAtMs === undefined || kind === 'data' ? [] : String(text),
    ),
    ...account.clients.flatMap(({ session, end }) => (end === null ? [] : `session ${session} has ended`)),
    ...reached.map((severity) => `the headline is at least as bad as "${severity}"`),
  ].map((fact) => `failure ${id}, ${fact}`);
}

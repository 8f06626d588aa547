/** Verifies healing by probing the members' actual behaviour. */

import type { MemberView } from '#api/ensemble/ensemble.ts';
import type { ApiError } from '#api/errors.ts';
import type { HealProbe, HealReport } from '#api/faults/faults.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { createZkClient } from '#client/client.ts';
import { nextChangeOrPoll } from '#control/supervisor/environment.ts';
import type { Member } from '#control/supervisor/member.ts';
import { concatText, joinText, termText } from '#i18n/message.ts';
import { faultsErrors, faultsMessages } from '#i18n/messages/faults.en.ts';
import type { FaultContext } from './fault-context.ts';
import type { FaultJournal } from './fault-journal.ts';

/** Peer messages and member reports both arrive several times a second. */
const linkIdleMaxMs = 1_000;
/** Includes connecting. */
const clientMaxMs = 2_000;

/** The state of the members when verification started. */
interface Baseline {
  readonly sinceMs: number;
  /** The applied index of each member. */
  readonly before: ReadonlyMap<number, number>;
  /** The time of each member's last crash. `sinceMs` cannot order a crash in the same millisecond. */
  readonly crashes: ReadonlyMap<number, number | null>;
}

/** Repeats the probes until all pass or the timeout expires. */
export async function verifyHealed(
  context: FaultContext,
  journal: FaultJournal,
): Promise<readonly HealProbe[]> {
  const startedMs = performance.now();
  const sinceMs = Date.now();
  const before = new Map(context.view().members.map(({ id, report }) => [id, report?.applied ?? 0]));
  const crashes = new Map(context.memberProcesses.members.map(({ id, crashedAtMs }) => [id, crashedAtMs]));
  for (;;) {
    const probes = await runProbes(context, { journal, sinceMs, before, crashes });
    const isDone = probes.every(({ ok: isOk }) => isOk) || context.isClosing();
    if (isDone || performance.now() - startedMs > context.engine.verifyTimeoutMs) return probes;
    await nextChangeOrPoll(context);
  }
}

/** Fails if a fault is stuck or a probe failed. */
export function checkHealReport({ stuck, probes }: HealReport): Result<null, ApiError> {
  const problems = [
    ...stuck.map(({ id, reason }) => concatText`${id}: ${reason}`),
    ...probes.filter(({ ok: isOk }) => !isOk).map(({ what, found }) => concatText`${what}: ${found}`),
  ];
  if (problems.length === 0) return ok(null);
  return fail(faultsErrors.healIncomplete({ problems: joinText(problems, '; ') }, { left: problems.length }));
}

async function runProbes(
  { memberProcesses, view, engine }: FaultContext,
  { journal, sinceMs, before, crashes }: Baseline & { readonly journal: FaultJournal },
): Promise<readonly HealProbe[]> {
  const processes = memberProcesses.members.map((member) => processProbe(member, journal, crashes));
  const { members, health } = view();
  const up = members.filter(({ process, membership }) => process.kind === 'up' && membership !== 'lost');
  const diverged = health.reasons.flatMap((reason) => (reason.kind === 'diverged' ? [reason.member] : []));
  const stores = up.flatMap((member) =>
    storeProbe(member, { isDiverged: diverged.includes(member.id), before: before.get(member.id) ?? 0 }),
  );
  const links = up.flatMap((to) =>
    up.filter(({ id }) => id !== to.id).map(({ id }) => linkProbe(id, to, sinceMs)),
  );
  const running = memberProcesses.members.filter(
    ({ state, isSuspended }) => state.kind === 'up' && !isSuspended,
  );
  const [ports, clients] = await Promise.all([
    Promise.all(running.map((member) => engine.probeMember(member))),
    Promise.all(up.filter((member) => needsClientProbe(member, journal)).map(clientProbe)),
  ]);
  const journalProbe = {
    what: faultsMessages.journalProbe,
    ok: journal.isEmpty,
    found: termText(journal.isEmpty ? 'none' : 'some'),
  };
  return [...processes, ...stores, ...links, ...clients, ...ports.flat(), journalProbe];
}

/** Passes for members that were down before the fault or were stopped deliberately. */
function processProbe(
  { id, state, isSuspended, crashedAtMs }: Member,
  journal: FaultJournal,
  earlierCrashes: Baseline['crashes'],
): HealProbe {
  const what = faultsMessages.processProbe({ id });
  if (isSuspended) return { what, ok: false, found: faultsMessages.paused };
  const hasStartStep = journal.open.some(({ owed }) =>
    owed.some((step) => step.kind === 'start' && step.member === id),
  );
  // Crashes during verification count too: healing may have started the member on damaged files.
  const hasCrashed =
    state.kind === 'crashed' &&
    crashedAtMs !== null &&
    journal.all.some(
      ({ record: { members, injectedAtMs, healedAtMs } }) =>
        members.includes(id) &&
        crashedAtMs >= injectedAtMs &&
        (crashedAtMs <= (healedAtMs ?? crashedAtMs) || crashedAtMs !== earlierCrashes.get(id)),
    );
  if (hasStartStep || hasCrashed)
    return { what, ok: false, found: faultsMessages.processDown({ state: termText(state.kind), id }) };
  return { what, ok: state.kind !== 'starting', found: termText(state.kind) };
}

/** Checks for apply progress and divergence. Healing cannot restore skipped writes. */
function storeProbe(
  { id, report }: MemberView,
  { isDiverged, before }: { readonly isDiverged: boolean; readonly before: number },
): readonly HealProbe[] {
  if (report === null) return [];
  const what = faultsMessages.storeProbe({ id });
  const { fenced, applied, commit } = report;
  if (fenced !== null || isDiverged)
    return [
      {
        what,
        ok: false,
        found: faultsMessages.storeDiverged({ id }),
      },
    ];
  const isProgressing = applied >= commit || applied > before;
  return [
    {
      what,
      ok: isProgressing,
      found: isProgressing ? faultsMessages.storeApplying : faultsMessages.storeStalled({ id }),
    },
  ];
}

function needsClientProbe({ id, report }: MemberView, journal: FaultJournal): boolean {
  const wasAffected = journal.all.some(
    ({ record }) => record.request.fault.kind === 'clientLinks' && record.members.includes(id),
  );
  return wasAffected && report?.serving === true && !report.clientsAway;
}

/** One connection is enough, because a client link fault affects new connections first. */
async function clientProbe({ id, clientPort }: MemberView): Promise<HealProbe> {
  const client = createZkClient({
    role: 'console',
    servers: `127.0.0.1:${clientPort}`,
    requestTimeoutMs: clientMaxMs,
  });
  const response = await client.exists('/');
  await client.close();
  // `noAuth` also proves that the member responds.
  const hasResponded = response.ok || response.error.code === 'noAuth';
  const found = hasResponded ? faultsMessages.clientsServed : response.error.what;
  return { what: faultsMessages.clientProbe({ id }), ok: hasResponded, found };
}

function linkProbe(from: number, to: MemberView, sinceMs: number): HealProbe {
  const what = faultsMessages.linkProbe({ from, to: to.id });
  if (to.report === null || (to.reportedAtMs ?? 0) < sinceMs)
    return { what, ok: false, found: faultsMessages.noReport({ id: to.id }) };
  const idleMs = to.report.links.find(({ id }) => id === from)?.heardMsAgo ?? null;
  if (idleMs === null) return { what, ok: false, found: faultsMessages.noMessages };
  return { what, ok: idleMs <= linkIdleMaxMs, found: faultsMessages.lastMessage({ ms: Math.round(idleMs) }) };
}

/** Verifies healing by probing the members' actual behaviour. */
import type { MemberView } from '../../api/ensemble.ts';
import type { ApiError } from '../../api/errors.ts';
import type { HealProbe, HealReport } from '../../api/faults.ts';
import { concatText, joinText, termText } from '../../base/i18n/message.ts';
import { faultsMessages } from '../../base/i18n/messages/faults.en.ts';
import { fail, ok, type Result } from '../../base/result.ts';
import { createZkClient } from '../../client/client.ts';
import type { Member } from '../../supervisor/member.ts';
import { nextLook } from '../membership/environment.ts';
import type { FaultJournal } from './fault-journal.ts';
import type { FaultSite } from './fault-site.ts';

/** Peer messages and member reports both arrive several times a second. */
const heardMaxMs = 1_000;
/** A healthy disk can exceed this on a busy machine, so probes are retried. */
const writeMaxMs = 250;
/** Includes connecting. */
const clientMaxMs = 2_000;
/** Far below the skew that drills inject. */
const clockOffMaxMs = 100;
/** Allows members that were just started to connect to each other. */
const proofTimeoutMs = 8_000;

/** The wall-clock time and each member's applied index when verification started. */
interface Since {
  readonly sinceMs: number;
  readonly before: ReadonlyMap<number, number>;
}

/** Repeats the probes until all pass or the timeout expires. */
export async function proveHealed(site: FaultSite, journal: FaultJournal): Promise<readonly HealProbe[]> {
  const [startedMs, sinceMs] = [performance.now(), Date.now()];
  const before = new Map(site.view().members.map(({ id, report }) => [id, report?.applied ?? 0]));
  for (;;) {
    const probes = await lookForRemains(site, { journal, sinceMs, before });
    const isDone = probes.every(({ ok: isOk }) => isOk) || site.isClosing();
    if (isDone || performance.now() - startedMs > proofTimeoutMs) return probes;
    await nextLook(site);
  }
}

/** Fails if a fault is stuck or a probe failed. */
export function verdictOf({ stuck, probes }: HealReport): Result<null, ApiError> {
  const left = [
    ...stuck.map(({ id, reason }) => concatText`${id}: ${reason}`),
    ...probes.filter(({ ok: isOk }) => !isOk).map(({ what, found }) => concatText`${what}: ${found}`),
  ];
  if (left.length === 0) return ok(null);
  return fail({
    code: 'operationFailed',
    what: faultsMessages.healIncomplete({ problems: joinText(left, '; ') }),
    meaning: faultsMessages.healIncompleteDetail,
    todo: faultsMessages.retryHealHint,
    facts: { left: left.length },
  });
}

async function lookForRemains(
  { memberProcesses, view }: FaultSite,
  { journal, sinceMs, before }: Since & { readonly journal: FaultJournal },
): Promise<readonly HealProbe[]> {
  const processes = memberProcesses.members.map((member) => processProbe(member, { journal, sinceMs }));
  const { members, health } = view();
  const up = members.filter(({ process, standing }) => process.kind === 'up' && standing !== 'lost');
  const diverged = health.reasons.flatMap((reason) => (reason.kind === 'diverged' ? [reason.member] : []));
  const stores = up.flatMap((member) =>
    storeProbe(member, { isDiverged: diverged.includes(member.id), before: before.get(member.id) ?? 0 }),
  );
  const links = up.flatMap((to) =>
    up.filter(({ id }) => id !== to.id).map(({ id }) => linkProbe(id, to, sinceMs)),
  );
  const running = memberProcesses.members.filter(({ state, isStill }) => state.kind === 'up' && !isStill);
  const [ports, clients] = await Promise.all([
    Promise.all(running.map(portProbes)),
    Promise.all(up.filter((member) => wereClientsStruck(member, journal)).map(clientProbe)),
  ]);
  const kept = {
    what: faultsMessages.journalProbe,
    ok: journal.isEmpty,
    found: termText(journal.isEmpty ? 'none' : 'some'),
  };
  return [...processes, ...stores, ...links, ...clients, ...ports.flat(), kept];
}

/** Passes for members that were down before the fault or were stopped deliberately. */
function processProbe(
  { id, state, isStill, fellAtMs }: Member,
  { journal, sinceMs }: { readonly journal: FaultJournal; readonly sinceMs: number },
): HealProbe {
  const what = faultsMessages.processProbe({ id });
  if (isStill) return { what, ok: false, found: faultsMessages.paused };
  const isOwed = journal.open.some(({ owed }) =>
    owed.some((step) => step.kind === 'start' && step.member === id),
  );
  // Crashes during verification count too: healing may have started the member on damaged files.
  const fell =
    state.kind === 'crashed' &&
    fellAtMs !== null &&
    journal.all.some(
      ({ record: { members, injectedAtMs, healedAtMs } }) =>
        members.includes(id) &&
        fellAtMs >= injectedAtMs &&
        (fellAtMs <= (healedAtMs ?? fellAtMs) || fellAtMs >= sinceMs),
    );
  if (isOwed || fell)
    return { what, ok: false, found: faultsMessages.processDown({ state: termText(state.kind), id }) };
  return { what, ok: state.kind !== 'starting', found: state.kind };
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
  const getsOn = applied >= commit || applied > before;
  return [{ what, ok: getsOn, found: getsOn ? faultsMessages.storeApplying : faultsMessages.storeStalled({ id }) }];
}

function wereClientsStruck({ id, report }: MemberView, journal: FaultJournal): boolean {
  const wereStruck = journal.all.some(
    ({ record }) => record.request.fault.kind === 'clientLinks' && record.members.includes(id),
  );
  return wereStruck && report?.serving === true && !report.clientsAway;
}

/** One connection is enough, because a client link fault affects new connections first. */
async function clientProbe({ id, clientPort }: MemberView): Promise<HealProbe> {
  const client = createZkClient({ servers: `127.0.0.1:${clientPort}`, requestTimeoutMs: clientMaxMs });
  const answer = await client.exists('/');
  await client.close();
  // `noAuth` also proves that the member responds.
  const isAnswered = answer.ok || answer.error.code === 'noAuth';
  const found = isAnswered ? faultsMessages.clientsServed : answer.error.what;
  return { what: faultsMessages.clientProbe({ id }), ok: isAnswered, found };
}

async function portProbes(member: Member): Promise<readonly HealProbe[]> {
  const [disk, clock] = [
    faultsMessages.diskProbe({ id: member.id }),
    faultsMessages.clockProbe({ id: member.id }),
  ];
  const askedAtMs = Date.now();
  const answer = await member.ask((request) => ({ kind: 'probe', request }));
  if (!answer.ok || answer.value.kind !== 'probed') {
    const found = answer.ok ? faultsMessages.unexpectedResponse : answer.error.what;
    return [disk, clock].map((what) => ({ what, ok: false, found }));
  }
  const { wallMs, writeMs, problem } = answer.value;
  // Any clock reading between the request and the response counts as correct.
  const offMs = wallMs < askedAtMs ? askedAtMs - wallMs : Math.max(0, wallMs - Date.now());
  return [
    {
      what: disk,
      ok: problem === null && writeMs <= writeMaxMs,
      found: problem ?? faultsMessages.writeLatency({ ms: Math.ceil(writeMs) }),
    },
    {
      what: clock,
      ok: offMs <= clockOffMaxMs,
      found: offMs <= clockOffMaxMs ? faultsMessages.clockInSync : faultsMessages.clockOffset({ ms: offMs }),
    },
  ];
}

function linkProbe(from: number, to: MemberView, sinceMs: number): HealProbe {
  const what = faultsMessages.linkProbe({ from, to: to.id });
  if (to.report === null || (to.reportedAtMs ?? 0) < sinceMs)
    return { what, ok: false, found: faultsMessages.noReport({ id: to.id }) };
  const heardMs = to.report.links.find(({ id }) => id === from)?.heardMsAgo ?? null;
  if (heardMs === null) return { what, ok: false, found: faultsMessages.noMessages };
  return { what, ok: heardMs <= heardMaxMs, found: faultsMessages.lastMessage({ ms: Math.round(heardMs) }) };
}

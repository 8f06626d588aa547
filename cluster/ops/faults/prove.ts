/** Looks whether anything that was injected is still felt: by what members do, not by what they were told. */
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

/** Links are used several times a second, and reports come as often. */
const heardMaxMs = 1_000;
/** A sound disk now and then takes longer on a busy machine: it is tried again. */
const writeMaxMs = 250;
/** From the first connection to the answer. */
const clientMaxMs = 2_000;
/** Far below what a drill injects. */
const clockOffMaxMs = 100;
/** Members that were just started find each other first. */
const proofTimeoutMs = 8_000;

/** What is compared with the moment at which the proof began: wall milliseconds, and what each member had applied. */
interface Since {
  readonly sinceMs: number;
  readonly before: ReadonlyMap<number, number>;
}

/** Looks until everything is as it should be, or its time is up. */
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

/** Fails when something resists, or is still felt. */
export function verdictOf({ stuck, probes }: HealReport): Result<null, ApiError> {
  const left = [
    ...stuck.map(({ id, reason }) => concatText`${id}: ${reason}`),
    ...probes.filter(({ ok: isOk }) => !isOk).map(({ what, found }) => concatText`${what}: ${found}`),
  ];
  if (left.length === 0) return ok(null);
  return fail({
    code: 'operationFailed',
    what: faultsMessages.notEverythingAs({ left: joinText(left, '; ') }),
    meaning: faultsMessages.whatCouldUndone,
    todo: faultsMessages.repeatMusterFault,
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
    what: faultsMessages.filesKeptAside,
    ok: journal.isEmpty,
    found: journal.isEmpty ? 'none' : 'some',
  };
  return [...processes, ...stores, ...links, ...clients, ...ports.flat(), kept];
}

/** One that was down before anything struck it is nobody's business here, nor is one that was ended on purpose. */
function processProbe(
  { id, state, isStill, fellAtMs }: Member,
  { journal, sinceMs }: { readonly journal: FaultJournal; readonly sinceMs: number },
): HealProbe {
  const what = faultsMessages.processMember({ id });
  if (isStill) return { what, ok: false, found: faultsMessages.standsStill };
  const isOwed = journal.open.some(({ owed }) =>
    owed.some((step) => step.kind === 'start' && step.member === id),
  );
  // While the fault was active, or right after it: healing may have started it with what was left.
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
    return { what, ok: false, found: faultsMessages.seeMusterStart({ kind: termText(state.kind), id }) };
  return { what, ok: state.kind !== 'starting', found: state.kind };
}

/** Whether it takes part and holds what the others hold: what was left out once no healing puts back. */
function storeProbe(
  { id, report }: MemberView,
  { isDiverged, before }: { readonly isDiverged: boolean; readonly before: number },
): readonly HealProbe[] {
  if (report === null) return [];
  const what = faultsMessages.storeMember({ id });
  const { fenced, applied, commit } = report;
  if (fenced !== null || isDiverged)
    return [
      {
        what,
        ok: false,
        found: faultsMessages.differsFromOthers({ id }),
      },
    ];
  const getsOn = applied >= commit || applied > before;
  return [{ what, ok: getsOn, found: getsOn ? 'follows' : faultsMessages.appliesNothingSee({ id }) }];
}

/** Of a member that serves clients now. */
function wereClientsStruck({ id, report }: MemberView, journal: FaultJournal): boolean {
  const wereStruck = journal.all.some(
    ({ record }) => record.request.fault.kind === 'clientLinks' && record.members.includes(id),
  );
  return wereStruck && report?.serving === true && !report.clientsAway;
}

/** Who comes while links to clients are broken is struck before anybody else. */
async function clientProbe({ id, clientPort }: MemberView): Promise<HealProbe> {
  const client = createZkClient({ servers: `127.0.0.1:${clientPort}`, requestTimeoutMs: clientMaxMs });
  const answer = await client.exists('/');
  await client.close();
  // Who may not read it is answered as well.
  const isAnswered = answer.ok || answer.error.code === 'noAuth';
  const found = isAnswered ? faultsMessages.answered : answer.error.what;
  return { what: faultsMessages.clientsMember({ id }), ok: isAnswered, found };
}

/** Its disk and its clock, from inside. */
async function portProbes(member: Member): Promise<readonly HealProbe[]> {
  const [disk, clock] = [
    faultsMessages.diskMember({ id: member.id }),
    faultsMessages.clockMember({ id: member.id }),
  ];
  const askedAtMs = Date.now();
  const answer = await member.ask((request) => ({ kind: 'probe', request }));
  if (!answer.ok || answer.value.kind !== 'probed') {
    const found = answer.ok ? faultsMessages.answeredSomethingElse : answer.error.what;
    return [disk, clock].map((what) => ({ what, ok: false, found }));
  }
  const { wallMs, writeMs, problem } = answer.value;
  // The question and the answer take their time too.
  const offMs = wallMs < askedAtMs ? askedAtMs - wallMs : Math.max(0, wallMs - Date.now());
  return [
    {
      what: disk,
      ok: problem === null && writeMs <= writeMaxMs,
      found: problem ?? faultsMessages.writesInMs({ Math: Math.ceil(writeMs) }),
    },
    {
      what: clock,
      ok: offMs <= clockOffMaxMs,
      found: offMs <= clockOffMaxMs ? 'agrees' : faultsMessages.offByMs({ offMs }),
    },
  ];
}

function linkProbe(from: number, to: MemberView, sinceMs: number): HealProbe {
  const what = faultsMessages.link({ from, id: to.id });
  if (to.report === null || (to.reportedAtMs ?? 0) < sinceMs)
    return { what, ok: false, found: faultsMessages.memberSaysNothing({ id: to.id }) };
  const heardMs = to.report.links.find(({ id }) => id === from)?.heardMsAgo ?? null;
  if (heardMs === null) return { what, ok: false, found: faultsMessages.neverHeard };
  return { what, ok: heardMs <= heardMaxMs, found: faultsMessages.heardMsAgo({ Math: Math.round(heardMs) }) };
}

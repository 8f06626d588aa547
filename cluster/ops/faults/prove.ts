/** Looks whether anything that was injected is still felt: by what members do, not by what they were told. */
import type { MemberView } from '../../api/ensemble.ts';
import type { ApiError } from '../../api/errors.ts';
import type { HealProbe, HealReport } from '../../api/faults.ts';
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
    ...stuck.map(({ id, reason }) => `${id}: ${reason}`),
    ...probes.filter(({ ok: isOk }) => !isOk).map(({ what, found }) => `${what}: ${found}`),
  ];
  if (left.length === 0) return ok(null);
  return fail({
    code: 'operationFailed',
    what: `Not everything is as it should be: ${left.join('; ')}.`,
    meaning: 'What could be undone is undone; the rest was not, or something else is wrong there.',
    todo: 'Repeat it: `muster fault heal`. `muster status` shows what is wrong besides.',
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
  const kept = { what: 'files kept aside', ok: journal.isEmpty, found: journal.isEmpty ? 'none' : 'some' };
  return [...processes, ...stores, ...links, ...clients, ...ports.flat(), kept];
}

/** One that was down before anything struck it is nobody's business here, nor is one that was ended on purpose. */
function processProbe(
  { id, state, isStill, fellAtMs }: Member,
  { journal, sinceMs }: { readonly journal: FaultJournal; readonly sinceMs: number },
): HealProbe {
  const what = `process of member ${id}`;
  if (isStill) return { what, ok: false, found: 'stands still' };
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
  if (isOwed || fell) return { what, ok: false, found: `${state.kind} (see \`muster start ${id}\`)` };
  return { what, ok: state.kind !== 'starting', found: state.kind };
}

/** Whether it takes part and holds what the others hold: what was left out once no healing puts back. */
function storeProbe(
  { id, report }: MemberView,
  { isDiverged, before }: { readonly isDiverged: boolean; readonly before: number },
): readonly HealProbe[] {
  if (report === null) return [];
  const what = `store of member ${id}`;
  const { fenced, applied, commit } = report;
  if (fenced !== null || isDiverged)
    return [
      {
        what,
        ok: false,
        found: `differs from the others (\`muster member replace ${id}\` takes it in anew)`,
      },
    ];
  const getsOn = applied >= commit || applied > before;
  return [{ what, ok: getsOn, found: getsOn ? 'follows' : `applies nothing (see \`muster restart ${id}\`)` }];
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
  const found = isAnswered ? 'are answered' : answer.error.what;
  return { what: `clients of member ${id}`, ok: isAnswered, found };
}

/** Its disk and its clock, from inside. */
async function portProbes(member: Member): Promise<readonly HealProbe[]> {
  const [disk, clock] = [`disk of member ${member.id}`, `clock of member ${member.id}`];
  const askedAtMs = Date.now();
  const answer = await member.ask((request) => ({ kind: 'probe', request }));
  if (!answer.ok || answer.value.kind !== 'probed') {
    const found = answer.ok ? 'answered something else' : answer.error.what;
    return [disk, clock].map((what) => ({ what, ok: false, found }));
  }
  const { wallMs, writeMs, problem } = answer.value;
  // The question and the answer take their time too.
  const offMs = wallMs < askedAtMs ? askedAtMs - wallMs : Math.max(0, wallMs - Date.now());
  return [
    {
      what: disk,
      ok: problem === null && writeMs <= writeMaxMs,
      found: problem ?? `writes in ${Math.ceil(writeMs)} ms`,
    },
    {
      what: clock,
      ok: offMs <= clockOffMaxMs,
      found: offMs <= clockOffMaxMs ? 'agrees' : `off by ${offMs} ms`,
    },
  ];
}

function linkProbe(from: number, to: MemberView, sinceMs: number): HealProbe {
  const what = `link ${from} > ${to.id}`;
  if (to.report === null || (to.reportedAtMs ?? 0) < sinceMs)
    return { what, ok: false, found: `member ${to.id} says nothing` };
  const heardMs = to.report.links.find(({ id }) => id === from)?.heardMsAgo ?? null;
  if (heardMs === null) return { what, ok: false, found: 'never heard' };
  return { what, ok: heardMs <= heardMaxMs, found: `heard ${Math.round(heardMs)} ms ago` };
}

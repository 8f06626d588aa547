/** File faults: stops the member, damages or removes its files, and starts it again. */
import type { ApiError } from '../../api/errors.ts';
import type { Fault } from '../../api/faults.ts';
import { unreachable } from '../../base/assert.ts';
import type { DisplayText } from '../../base/i18n/message.ts';
import { faultsMessages } from '../../base/i18n/messages/faults.en.ts';
import { fail, ok, type Result } from '../../base/result.ts';
import { operationFailed } from '../../supervisor/failures.ts';
import type { Member } from '../../supervisor/member.ts';
import type { FaultInHand } from './fault-in-hand.ts';
import type { FaultSite } from './fault-site.ts';
import { type FileDamage, type FileEdit, logFiles, makeEdits } from './file-edits.ts';
import { endProcess, startAgain, strikeEach } from './strike-processes.ts';

type FileFault = Extract<Fault, { readonly kind: 'tearTail' | 'flipBits' | 'deleteFiles' }>;
type Outcome<Value> = Promise<Result<Value, ApiError>>;

/** Choosing a location may require reading a large log. */
const planTimeoutMs = 60_000;

/** All targets are down at the same time, as in a shared power failure. */
export async function strikeFiles(site: FaultSite, hand: FaultInHand, fault: FileFault): Outcome<null> {
  const how = fault.kind === 'tearTail' ? 'kill' : 'stop';
  const wereUp: Member[] = [];
  const ended = await strikeEach(site, hand, async (member) => {
    const outcome = await endProcess(site, hand, { member, how });
    if (outcome.ok && outcome.value === 'ended') wereUp.push(member);
    return outcome;
  });
  if (!ended.ok) return ended;
  for (const member of site.memberProcesses.members.filter(({ id }) => hand.members.includes(id))) {
    const struck = await site.memberProcesses.whileDown(member.id, () => edit(site, hand, { member, fault }));
    if (!struck.ok) return struck;
  }
  if (fault.leave === 'running') await Promise.all(wereUp.map((member) => startAgain(hand, member)));
  return ok(null);
}

async function edit(
  site: FaultSite,
  hand: FaultInHand,
  { member, fault }: { readonly member: Member; readonly fault: FileFault },
): Outcome<null> {
  const { id, folders } = member;
  const planned = await planEdits(site, hand, { member, fault });
  if (!planned.ok) return planned;
  const edits = planned.value;
  const incarnation = site.ensembleStore.member(id)?.incarnation ?? 0;
  const log = [...logFiles(folders.data)];
  const owed = hand.owe({ kind: 'files', member: id, incarnation, log, edits });
  if (!owed.ok) return owed;
  makeEdits({ data: folders.data, kept: hand.foldersOf(id).data }, edits);
  for (const line of describeEdits(edits)) hand.did(line, id);
  return ok(null);
}

async function planEdits(
  site: FaultSite,
  hand: FaultInHand,
  { member: { id, folders }, fault }: { readonly member: Member; readonly fault: FileFault },
): Outcome<FileEdit[]> {
  const damage = damageOf(site, fault);
  if (damage === null) return ok([{ kind: 'remove', file: '' }]);
  const seed = `${hand.entry.record.request.seed}/files ${id}`;
  const planned = await site.offline.run(
    'planDamage',
    { folder: folders.data, damage, seed },
    { timeoutMs: planTimeoutMs },
  );
  if (!planned.ok) return planned;
  return planned.value.problem === null
    ? ok(planned.value.edits)
    : fail(notChanged(id, planned.value.problem));
}

/** Null means that the entire directory is removed. */
function damageOf({ view }: FaultSite, fault: FileFault): FileDamage | null {
  switch (fault.kind) {
    case 'tearTail':
      return { kind: fault.kind };
    case 'flipBits': {
      const commits = view().members.map(({ report }) => report?.commit ?? 0);
      const { kind, part, bytes } = fault;
      return { kind, part, bytes, committed: Math.max(0, ...commits) };
    }
    case 'deleteFiles':
      return fault.what === 'directory' ? null : { kind: fault.kind, what: fault.what };
    default:
      return unreachable(fault);
  }
}

/** One line for each file. */
function describeEdits(edits: readonly FileEdit[]): readonly DisplayText[] {
  const files = [...new Set(edits.map(({ file }) => file))];
  return files.map((file) => {
    const own = edits.filter((one) => one.file === file);
    const [first] = own;
    if (first?.kind === 'remove')
      return file === '' ? faultsMessages.directoryRemoved : faultsMessages.fileRemoved({ file });
    if (first?.kind === 'cut') return faultsMessages.fileTruncated({ file, lengthBytes: first.lengthBytes });
    const places = own.flatMap((one) => (one.kind === 'change' ? [one.offset] : []));
    return faultsMessages.bitsFlipped({ count: places.length, file, offsets: places.slice(0, 5).join(', '),
    });
  });
}

function notChanged(member: number, problem: DisplayText): ApiError {
  return operationFailed(member, {
    what: faultsMessages.damageFailed({ member, problem }),
    meaning: faultsMessages.rolledBack,
    todo: faultsMessages.damageFailedHint,
  });
}

/** Judges the copies that people have left in the data folders by their content, and adds those that a repair needs. */
import { join } from 'node:path';
import type { Outcome } from '#api/errors.ts';
import { escapeControls } from '#base/command-text.ts';
import { ok } from '#base/result.ts';
import type { DisplayText } from '#i18n/message.ts';
import { leftoverMessages as messages } from '#i18n/messages/collection.en.ts';
import { type Leftover, leftoversOf } from '../hosts/leftovers.ts';
import { hasProposals, missingFrom } from '../repair-plan/predicates.ts';
import type { DataFiles, RepairSituation } from '../repair-plan/situation.ts';
import type { Incident } from './incident-folder.ts';
import type { RecoveryEnvironment } from './recovery-environment.ts';

type Examine = RecoveryEnvironment['examine'];

/**
 * `abandoned`: it has writes of its own, but the servers have since accepted more than those. `witness`: it has the
 * last transactions of a server, which would otherwise count as uncommitted. `proposals`: the verdict must name it.
 */
type Verdict =
  | { readonly kind: 'obsolete' | 'foreign' | 'witness' | 'proposals' }
  | { readonly kind: 'needed' | 'abandoned'; readonly count: number };

export const leftoverFolderOf = ({ folder }: Incident): string => join(folder, 'leftovers');

/** The servers whose last transactions may be uncommitted. */
const withProposals = ({ members }: RepairSituation) =>
  members.flatMap((member) => (members.some((other) => hasProposals(member, other)) ? member.site.name : []));

/** `situation` has this copy among its earlier ones, unless it holds no transaction. `before` has no such copy. */
function judge(copy: string, situation: RepairSituation, before: RepairSituation): Verdict {
  const { earlier, members } = situation;
  const own = earlier?.copies.find(({ paths }) => paths.some((path) => join(path).startsWith(copy)));
  if (own === undefined) return { kind: 'obsolete' };
  const writesOf = (holder: DataFiles, other: DataFiles) => {
    const { transactions, writes } = missingFrom(other, holder);
    return Number.isFinite(transactions) ? writes : transactions;
  };
  const servers = members.flatMap(({ data }) => data.files ?? []);
  const count = Math.min(...servers.map((files) => writesOf(own, files)));
  const isWitness =
    withProposals(before).some((name) => !withProposals(situation).includes(name)) &&
    servers.some((files) => writesOf(own, files) > 0);
  const hasLeftOutWrites = own.branches?.some(({ doubt, writes }) => doubt === null && writes.length > 0);
  if (count === 0) return { kind: isWitness ? 'witness' : hasLeftOutWrites ? 'proposals' : 'obsolete' };
  return { kind: servers.some((files) => writesOf(files, own) >= count) ? 'abandoned' : 'needed', count };
}

/** The copies are compared together, because a write that a majority of the servers had was committed. */
async function judgeAll(
  copies: readonly string[],
  compare: (copies: readonly string[]) => ReturnType<Examine>,
  before: RepairSituation,
): Outcome<readonly (readonly [string, Verdict])[]> {
  const all = (verdictOf: (copy: string) => Verdict) => ok(copies.map((it) => [it, verdictOf(it)] as const));
  const compared = await compare(copies);
  if (!compared.ok)
    return compared.error.facts['reason'] === 'noEarlierData' ? all(() => ({ kind: 'obsolete' })) : compared;
  const { context } = compared.value;
  if (context.foreign.length === 0) return all((copy) => judge(copy, context, before));
  if (copies.length === 1) return all(() => ({ kind: 'foreign' }));
  const verdicts: (readonly [string, Verdict])[] = [];
  for (const copy of copies) {
    const alone = await judgeAll([copy], compare, before);
    if (!alone.ok) return alone;
    verdicts.push(...alone.value);
  }
  const own = verdicts.flatMap(([copy, { kind }]) => (kind === 'foreign' ? [] : copy));
  if (own.length < 2 || own.length === copies.length) return ok(verdicts);
  const together = await judgeAll(own, compare, before);
  return together.ok ? ok([...verdicts, ...together.value]) : together;
}

function describe(verdict: Verdict, { path, server }: Leftover): DisplayText {
  const place = { server, path: escapeControls(path) };
  if (!('count' in verdict)) return messages[verdict.kind](place);
  return (verdict.kind === 'needed' ? messages.needed : messages.continuedWithout)({
    ...place,
    count: verdict.count,
  });
}

/** No plan changes such a copy, so one that is left out cannot be lost. Each is judged once in a run. */
export function withLeftovers(
  examine: Examine,
  { incident, notify }: { readonly incident: Incident; notify(text: DisplayText): void },
): Examine {
  const verdicts = new Map<string, Verdict>();
  return async (folder, choices) => {
    const { verify = [] } = choices;
    const examined = await examine(folder, choices);
    if (!examined.ok) return examined;
    const { members, foreign } = examined.value.context;
    if (foreign.length > 0 || members.every(({ data }) => data.files === undefined)) return examined;
    const leftovers = members
      .flatMap(({ site: { name } }) => leftoversOf(join(folder, name), leftoverFolderOf(incident), name))
      .filter(({ copy }) => !verify.includes(copy));
    const unjudged = leftovers.filter(({ copy }) => !verdicts.has(copy));
    if (unjudged.length > 0) {
      const judged = await judgeAll(
        unjudged.map(({ copy }) => copy),
        (copies) => examine(folder, { ...choices, verify: copies, isCheck: true }),
        examined.value.context,
      );
      if (!judged.ok) return judged;
      for (const [copy, verdict] of judged.value) verdicts.set(copy, verdict);
      for (const leftover of unjudged) {
        const verdict = verdicts.get(leftover.copy);
        if (verdict !== undefined) notify(describe(verdict, leftover));
      }
    }
    // Someone may have given a copy up on purpose, so the question about it waits until the service is restored.
    const isRestored = (examined.value.repair?.kind ?? 'advice') === 'advice';
    const kinds = ['needed', 'witness', ...(isRestored ? ['abandoned', 'proposals'] : [])];
    const needed = leftovers
      .map(({ copy }) => copy)
      .filter((copy) => kinds.includes(verdicts.get(copy)?.kind ?? ''));
    return needed.length === 0 ? examined : examine(folder, { ...choices, verify: [...verify, ...needed] });
  };
}

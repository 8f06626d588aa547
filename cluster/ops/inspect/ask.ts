/** Sends an inspection query to one member over IPC. */
import type { MemberView } from '../../api/ensemble.ts';
import type { ApiError } from '../../api/errors.ts';
import { fail, ok, type Result } from '../../base/result.ts';
import type { FindingOf, MemberQuestion } from '../../member/protocol/member-queries.ts';
import { nobodyRuns, unknownMember, wrongAnswer } from '../../supervisor/failures.ts';
import type { ChangeEnvironment } from '../membership/environment.ts';

export type LookEnvironment = Pick<ChangeEnvironment, 'memberProcesses' | 'view' | 'isClosing'>;
type QuestionOf<Kind extends MemberQuestion['kind']> = Extract<MemberQuestion, { readonly kind: Kind }>;

/** If `member` is null, queries the most up-to-date member. */
export async function askMember<Kind extends MemberQuestion['kind']>(
  environment: LookEnvironment,
  member: number | null,
  question: QuestionOf<Kind>,
): Promise<Result<{ readonly member: number; readonly finding: FindingOf<Kind> }, ApiError>> {
  const id = member ?? bestInformed(environment.view());
  if (id === null) return fail(nobodyRuns());
  const asked = environment.memberProcesses.get(id);
  if (asked === null) return fail(unknownMember(id));
  const answer = await asked.ask((request) => ({ kind: 'look', request, question }));
  if (!answer.ok) return answer;
  const { value } = answer;
  if (value.kind !== 'looked' || value.finding.kind !== question.kind) return fail(wrongAnswer(id));
  // The check above guarantees this type, but the compiler cannot narrow it.
  return ok({ member: id, finding: value.finding as FindingOf<Kind> });
}

/** The leader, or else the running member with the highest applied index. */
function bestInformed({
  leader,
  members,
}: {
  readonly leader: number | null;
  readonly members: readonly MemberView[];
}): number | null {
  const up = members.filter(({ process }) => process.kind === 'up');
  const leads = up.find(({ id }) => id === leader);
  const appliedBy = ({ report }: MemberView): number => report?.applied ?? 0;
  const [first] = up.toSorted((one, other) => appliedBy(other) - appliedBy(one));
  return (leads ?? first)?.id ?? null;
}

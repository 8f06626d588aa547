/** What a drill leaves out of the lanes that its operator sees. */
import type { LaneMark, Lanes } from '#api/history/timeline.ts';
import { timelineMessages } from '#i18n/messages/timeline.en.ts';

/** The start of the present state. The changes before it belong to the preparation. */
export function settledSinceMs({ fromMs, writes, members }: Lanes): number {
  const stops = writes.filter(({ state }) => state === 'stopped').map(({ toMs }) => toMs);
  return Math.max(fromMs, ...stops, ...members.map(({ spans }) => spans.at(-1)?.fromMs ?? fromMs));
}

/** The account must not answer an open question whose answer is these members. Their lanes remain as evidence. */
export function withoutAnswer(lanes: Lanes, answer: readonly number[]): Lanes {
  const singlesOut = ({ kind, members }: LaneMark) =>
    kind === 'fault' && members.length > 0 && members.every((id) => answer.includes(id));
  const { observed, marks, members } = lanes;
  if (observed === undefined) return lanes;
  const { fromMs, toMs } = observed;
  if (marks.some(singlesOut))
    return {
      ...lanes,
      marks: marks.filter((mark) => !mark.members.some((id) => answer.includes(id))),
      observed: { fromMs, toMs, headline: timelineMessages.answerWithheld },
    };
  // Among several members that have failed, a sentence points out the leader. A label does not.
  const hasLed = members.some(
    ({ member, spans }) => answer.includes(member) && spans.some(({ state }) => state === 'leader'),
  );
  const shared = marks.find(
    (mark) => mark.kind === 'fault' && mark.members.some((id) => answer.includes(id)),
  );
  if (!hasLed || shared === undefined) return lanes;
  return {
    ...lanes,
    marks: marks.map((mark) => ({ ...mark, text: mark.label })),
    observed: { fromMs, toMs, headline: shared.label },
  };
}

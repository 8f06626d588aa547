/** Finds a watch whose event causes more requests than in the control, as it does with a second callback. */

import type { TestFinding } from '#api/faults/application-tests.ts';
import { joinText } from '#i18n/message.ts';
import { applicationTestMessages as messages } from '#i18n/messages/application-test.en.ts';
import { shortPath } from './evidence.ts';
import { exactKey } from './keys.ts';
import { instancesText, namedRequest } from './period.ts';
import type { Reaction, RunRecord } from './run-record.ts';

export const reactionKey = ({ kind, path }: Reaction): string => exactKey(kind, path);

function highestCounts(reactions: readonly Reaction[]) {
  const counts = new Map<string, Pick<Reaction, 'most' | 'total'>>();
  for (const it of reactions) {
    const { most, total } = counts.get(reactionKey(it)) ?? it;
    counts.set(reactionKey(it), { most: Math.max(most, it.most), total: Math.max(total, it.total) });
  }
  return counts;
}

/** One instance can take over the callbacks of another, so both its own count and the total must have risen. */
export function exceedsControl(control: readonly Reaction[]): (reaction: Reaction) => boolean {
  const counts = highestCounts(control);
  return (reaction) => {
    const usual = counts.get(reactionKey(reaction));
    return usual !== undefined && reaction.most > usual.most && reaction.total > usual.total;
  };
}

export function callbackFindings(control: readonly Reaction[], run: RunRecord): readonly TestFinding[] {
  return run.repeatedReactions
    .filter(({ reaction }) => exceedsControl(control)(reaction))
    .map(({ path, reaction }) => {
      const text = messages.extraReaction({
        path: shortPath(path),
        request: namedRequest(reaction).text,
        count: reaction.most,
        usual: highestCounts(control).get(reactionKey(reaction))?.most ?? 0,
      });
      return {
        kind: 'extraRequests',
        text: joinText([text, ...instancesText(run, reaction.sessions)], ' '),
        advice: messages.extraReactionAdvice,
        paths: [path],
      };
    });
}

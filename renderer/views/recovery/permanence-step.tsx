/** Steps shared by forced recovery and rebuild: confirm permanent loss, and fence the lost members. */
import type { EnsembleView } from '../../../cluster/api/ensemble.ts';
import type { RecoverySurvey, SurveyedMember } from '../../../cluster/api/recovery.ts';
import { AidButton } from './aid-button.tsx';
import { FenceFacts } from './fence-facts.tsx';
import { Permanence } from './permanence.tsx';
import type { PlainStep } from './step.ts';
import { goneForGood, type Words } from './use-words.ts';

export function permanenceStep(unseen: readonly SurveyedMember[], words: Words): PlainStep {
  return {
    title: 'recovery.force.permanence',
    why: 'recovery.force.permanenceWhy',
    state: unseen.every((member) => words.has(goneForGood(member))) ? 'done' : 'now',
    by: 'word',
    open: true,
    content: <Permanence members={unseen} words={words} />,
  };
}

/** The recovery stops members and fences old directories itself. Only stray processes need the operator. */
export function fenceStep({ health }: EnsembleView, survey: RecoverySurvey): PlainStep {
  const stray = health.reasons.find((reason) => reason.kind === 'removedKnocks');
  const running = survey.members.filter(({ runs }) => runs).map(({ member }) => member);
  return {
    title: 'recovery.force.fence',
    why: 'recovery.force.fenceWhy',
    state: stray === undefined ? 'itself' : 'failed',
    by: 'measured',
    content: (
      <div className="flex flex-col gap-2">
        <FenceFacts running={running} stray={stray?.member ?? null} />
        {stray !== undefined && <AidButton act={{ kind: 'repair', what: 'strays', member: null }} />}
      </div>
    ),
  };
}

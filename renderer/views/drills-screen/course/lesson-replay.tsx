/** Steps through a run of the Lab, drawn with the ring and the log strips of the Overview. */
import { type CSSProperties, useMemo, useState } from 'react';
import { lessonText } from '#features/practice/lab/messages/lessons.en.ts';
import type { MemberState } from '#features/practice/lab/model.ts';
import { type ReplayName, type ReplayStep, replaySteps } from '#features/practice/lab/replays.ts';
import { World } from '#features/practice/lab/world.ts';
import { useEngineTranslate } from '#renderer/i18n/language-context.tsx';
import { labText } from '#renderer/i18n/messages/lab.en.ts';
import { Button } from '#renderer/ui/button.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { LinkLine, VoteArrow } from '../../overview-screen/link-lines.tsx';
import { MemberDisc, Patterns } from '../../overview-screen/member-disc.tsx';
import { computeRingLayout, ringPosition } from '../../overview-screen/ring-geometry.ts';
import { Cell } from '../../shared/log-strips/log-strips.tsx';
import { divergenceOf, type StripLog } from '../../shared/log-strips/strip-layout.ts';
import { useLabText } from '../lab/use-lab-text.ts';

const ringSize = { width: 340, height: 220, rem: 16 } as const;

export function LessonReplay({ name }: { readonly name: ReplayName }) {
  const text = useLabText();
  const steps = useMemo(() => replaySteps(name), [name]);
  const [position, setPosition] = useState(0);
  const step = steps[position];
  if (step === undefined) return null;
  const { members } = new World(step.setup, step.actions);
  const leader = members.filter(({ role }) => role === 'leader').sort((a, b) => b.term - a.term)[0];
  return (
    <figure className="rounded-lg border border-line bg-surface px-4 py-3">
      <div className="flex flex-wrap items-center justify-center gap-x-4">
        <Ring members={members} leader={leader} step={step} />
        <Logs members={members} leader={leader} />
      </div>
      <figcaption aria-live="polite" className="min-h-12">
        {text(step.text)}
      </figcaption>
      <div className="flex items-center justify-between gap-2">
        <Button disabled={position === 0} onClick={() => setPosition(position - 1)}>
          {text(labText.previous)}
        </Button>
        <span className="text-xs text-ink-3">
          {text(labText.stepOf({ step: position + 1, steps: steps.length }))}
        </span>
        <Button
          tone="primary"
          disabled={position === steps.length - 1}
          onClick={() => setPosition(position + 1)}
        >
          {text(labText.next)}
        </Button>
      </div>
    </figure>
  );
}

interface Props {
  readonly members: readonly MemberState[];
  /** The leader with the latest term. */
  readonly leader: MemberState | undefined;
}

function Ring({ members, leader, step }: Props & { readonly step: ReplayStep }) {
  const { isolated = [], showsVotes, client } = step;
  const layout = computeRingLayout({ ...ringSize, members: members.length });
  const at = ({ id }: MemberState) => ringPosition(layout, id - 1, members.length);
  const linkBetween = (a: MemberState, b: MemberState) => {
    const isCut = isolated.includes(a.id) !== isolated.includes(b.id);
    const state = isCut ? 'cut' : a.role === 'crashed' || b.role === 'crashed' ? 'unknown' : 'live';
    return {
      a: a.id,
      b: b.id,
      forward: state,
      back: state,
      roundTripMs: null,
      problem: null,
      flow: null,
    } as const;
  };
  return (
    <svg
      viewBox={`0 0 ${layout.width} ${layout.height}`}
      className="w-80 max-w-full overflow-visible"
      aria-hidden
    >
      <Patterns />
      {members.flatMap((a) =>
        members
          .slice(a.id)
          .map((b) => (
            <LinkLine
              key={`${a.id}-${b.id}`}
              layout={layout}
              link={linkBetween(a, b)}
              ends={{ from: at(a), to: at(b) }}
              showTime={false}
              beat={0}
            />
          )),
      )}
      {showsVotes &&
        leader !== undefined &&
        members
          .filter((voter) => voter !== leader && voter.votedFor === leader.id)
          .map((voter) => (
            <VoteArrow key={voter.id} layout={layout} ends={{ from: at(voter), to: at(leader) }} />
          ))}
      {client !== undefined && leader !== undefined && (
        <Client state={client} x={at(leader).x - layout.radius} y={at(leader).y} />
      )}
      {members.map((member) => (
        <MemberDisc
          key={member.id}
          id={member.id}
          condition={member.role === 'leader' && member !== leader ? 'formerLeader' : member.role}
          position={at(member)}
          radius={layout.radius}
          problem={null}
          isLearner={false}
          progress={1}
          justElected={false}
          selected={false}
        />
      ))}
    </svg>
  );
}

/** `x` and `y` are the edge of the leader's disc. */
function Client({
  state,
  x,
  y,
}: {
  readonly state: ReplayStep['client'];
  readonly x: number;
  readonly y: number;
}) {
  const text = useLabText();
  const color = state === 'answered' ? 'var(--ok)' : 'var(--warn)';
  return (
    <g>
      <line x1={x - 6} y1={y} x2={x - 22} y2={y} stroke={color} strokeWidth="2" />
      <rect x={x - 34} y={y - 6} width="12" height="12" rx="2" fill={color} />
      <text x={x - 40} y={y + 4} textAnchor="end" fill={color} className="text-xs font-semibold">
        {text(state === 'answered' ? lessonText.replayClientAnswered : lessonText.replayClientWaits)}
      </text>
    </g>
  );
}

/** A crashed member has forgotten its commit index. Its entries that another has committed stay filled. */
function stripOf(member: MemberState, members: readonly MemberState[]): StripLog {
  const known = member.log.findLast(({ index, term }) =>
    members.some((other) => index <= other.commit && other.log[index - 1]?.term === term),
  );
  return {
    runs: member.log.map(({ index, term }) => ({ from: index, to: index, term })),
    commit: known?.index ?? 0,
  };
}

function Logs({ members, leader }: Props) {
  const t = useEngineTranslate('raft');
  const text = useLabText();
  return (
    <div
      className="flex w-72 max-w-full flex-col gap-1 text-xs"
      style={{ '--cell': '1.5rem' } as CSSProperties}
    >
      {members.map((member) => {
        const log = stripOf(member, members);
        const diverged = divergenceOf(log, leader && stripOf(leader, members));
        return (
          <div key={member.id} className="flex h-6">
            <span className="w-36 shrink-0 self-center">
              {t('common.member', { id: member.id })}{' '}
              <span className="text-ink-3">{text(labText[member.role])}</span>
            </span>
            {log.runs.map((run) => (
              <Cell key={run.from} member={member.id} column={run} log={log} diverged={diverged} />
            ))}
          </div>
        );
      })}
      <p
        className={classNames('mt-1 text-ink-3', members.every(({ log }) => log.length === 0) && 'invisible')}
      >
        {t('strips.key')}
      </p>
    </div>
  );
}

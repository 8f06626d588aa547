/** Each member's role, durable state and actions. The logs are aligned by index. */
import { Check, HeartPulse, Play, Plus, Power, Timer } from 'lucide-react';
import type { Action, AlgorithmName, MemberState } from '#features/practice/lab/model.ts';
import { algorithmTitles } from '#features/practice/lab/model.ts';
import { nameOf } from '#features/practice/lab/values.ts';
import type { World } from '#features/practice/lab/world.ts';
import { labText } from '#renderer/i18n/messages/lab.en.ts';
import { IconButton } from '#renderer/ui/button.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { Panel } from '#renderer/ui/panel.tsx';
import { ScrollRegion } from '#renderer/ui/scroll-region.tsx';
import { Tag } from '#renderer/ui/tag.tsx';
import { useLabText } from './use-lab-text.ts';

const roleTones = { leader: 'accent', candidate: 'warn', follower: 'idle', crashed: 'bad' } as const;
const paxosRoles = {
  leader: 'leader',
  candidate: 'proposer',
  follower: 'acceptor',
  crashed: 'crashed',
} as const;
const icons = {
  electionTimeout: Timer,
  heartbeatTimeout: HeartPulse,
  propose: Plus,
  crash: Power,
  restart: Play,
};
const actionHeadings = [labText.electionShort, labText.heartbeatShort, labText.propose, labText.crash];
const actionCell = 'flex w-7 justify-center @3xl:w-14';
const entryCell = 'w-[5.25rem] shrink-0';

interface Props {
  readonly world: World;
  readonly onAct: (action: Action) => void;
}

export function MemberTable({ world, onAct }: Props) {
  const text = useLabText();
  const { members } = world;
  const { algorithm } = world.setup;
  const isPaxos = algorithm === 'paxos';
  const indexes = Array.from({ length: Math.max(...members.map(({ log }) => log.length)) }, (_, i) => i + 1);
  const logHeading = text(isPaxos ? labText.acceptedValues : labText.log);
  const legend = (
    <span className="flex min-w-0 items-center gap-1 text-xs text-ink-3">
      <Check size="0.75rem" className="shrink-0 text-ok" aria-hidden />
      <span className="truncate">{text(isPaxos ? labText.chosenLegend : labText.committedLegend)}</span>
    </span>
  );
  return (
    <Panel
      title={text(labText.members({ algorithm: algorithmTitles[algorithm] }))}
      aside={legend}
      className="shrink-0"
    >
      <ScrollRegion
        label={logHeading}
        className="relative overflow-x-auto rounded-b-lg pb-1 -outline-offset-2"
      >
        <table className="w-full whitespace-nowrap">
          <thead className="text-left text-2xs text-ink-3">
            <tr className="*:px-1.5 *:align-bottom *:font-medium">
              <th className="sticky left-0 bg-surface pl-3!">{text(labText.memberColumn)}</th>
              <th>
                <span className="@3xl:sr-only">{text(labText.actions)}</span>
                <div aria-hidden className="hidden @3xl:flex">
                  {actionHeadings.map((heading) => (
                    <span key={heading.key} className={actionCell}>
                      {text(heading)}
                    </span>
                  ))}
                </div>
              </th>
              <th>{text(isPaxos ? labText.promised : labText.term)}</th>
              {!isPaxos && <th>{text(labText.vote)}</th>}
              <th className="w-full">
                <span className={indexes.length === 0 ? '' : 'sr-only'}>{logHeading}</span>
                <div aria-hidden className="flex gap-1">
                  {indexes.map((index) => (
                    <span key={index} className={classNames(entryCell, 'pl-1.5')}>
                      {text((isPaxos ? labText.slot : labText.index)({ index }))}
                    </span>
                  ))}
                </div>
              </th>
            </tr>
          </thead>
          <tbody>
            {members.map((member) => (
              <MemberRow key={member.id} world={world} onAct={onAct} member={member} />
            ))}
          </tbody>
        </table>
      </ScrollRegion>
    </Panel>
  );
}

function MemberRow({ world, onAct, member }: Props & { readonly member: MemberState }) {
  const text = useLabText();
  const { id, role, leader, term, votedFor } = member;
  const { algorithm } = world.setup;
  const kinds = [
    'electionTimeout',
    'heartbeatTimeout',
    'propose',
    role === 'crashed' ? 'restart' : 'crash',
  ] as const;
  return (
    <tr className="border-t border-line *:px-1.5">
      <th scope="row" className="sticky left-0 z-10 bg-surface pl-3! text-left">
        <div className="flex min-w-24 items-center gap-2 @3xl:min-w-44">
          <span className="font-mono">{id}</span>{' '}
          <Tag tone={roleTones[role]}>{text(labText[algorithm === 'paxos' ? paxosRoles[role] : role])}</Tag>{' '}
          {role === 'follower' && leader !== null && (
            <span className="text-2xs font-normal text-ink-3 @max-3xl:sr-only">
              {text(labText.follows({ member: leader }))}
            </span>
          )}
        </div>
      </th>
      <td>
        <div className="flex">
          {kinds.map((kind) => {
            const Icon = icons[kind];
            const action =
              kind === 'propose' ? labText.proposeValue({ value: world.nextValue }) : labText[kind];
            const reason = world.whyUnavailable({ kind, member: id });
            return (
              // Crash and restart share a key, so that the button keeps the focus.
              <span key={kind === 'restart' ? 'crash' : kind} className={actionCell}>
                <IconButton
                  label={text(labText.actionOn({ action, member: id }))}
                  unavailable={reason === null ? null : text(reason)}
                  onClick={() => onAct({ kind, member: id })}
                >
                  <Icon size="1rem" aria-hidden />
                </IconButton>
              </span>
            );
          })}
        </div>
      </td>
      <td className="font-mono">{term}</td>
      {algorithm === 'raft' && <td className="font-mono">{votedFor ?? '–'}</td>}
      <td>
        <Log algorithm={algorithm} member={member} />
      </td>
    </tr>
  );
}

function Log({ algorithm, member }: { readonly algorithm: AlgorithmName; readonly member: MemberState }) {
  const text = useLabText();
  const isPaxos = algorithm === 'paxos';
  return (
    <div className="flex gap-1">
      {member.log.map((entry) => {
        const { index, term } = entry;
        const value = nameOf(entry);
        // Ballots are coloured by their proposer.
        const colour = term % (isPaxos ? 10 : 8);
        const isCommitted = index <= member.commit;
        return (
          <span
            key={index}
            className={classNames(
              entryCell,
              'flex h-5.5 items-center justify-between rounded border border-l-[3px] px-1 font-mono text-2xs',
              isCommitted ? 'border-transparent bg-ok-soft' : 'border-line-strong',
            )}
            style={{ borderLeftColor: `var(--term-${colour})` }}
          >
            <span aria-hidden className="text-ink-2">
              <span className={entry.kind === 'noop' ? '' : 'text-xs font-bold text-ink'}>{value}</span>@
              {term}
            </span>
            <span className="sr-only">
              {text((isPaxos ? labText.slotEntry : labText.indexEntry)({ index, value, term }))}.{' '}
            </span>
            {isCommitted && <Check size="0.75rem" className="shrink-0 text-ok" aria-hidden />}
          </span>
        );
      })}
      {member.commit > 0 && (
        <span className="sr-only">
          {text((isPaxos ? labText.chosen : labText.committed)({ index: member.commit }))}
        </span>
      )}
    </div>
  );
}

/** One row of the sequence diagram: the lifelines, and an arrow or an action on a member. */
import { Check, X } from 'lucide-react';
import type { DiagramRow, Lifeline, MessageStatus } from '#api/history/accounts.ts';
import { labText } from '#renderer/i18n/messages/lab.en.ts';
import { classNames } from '#renderer/ui/class-names.ts';
import { useLabText } from './use-lab-text.ts';

const lifelines: Readonly<Record<Lifeline, string>> = {
  follower: 'border-l border-line-strong',
  candidate: 'border-l-4 border-double border-warn',
  leader: 'border-l-[3px] border-accent',
  crashed: 'border-l border-dotted border-bad',
};

const arrows: Readonly<Record<MessageStatus, string>> = {
  received: 'text-ink',
  processed: 'text-ink',
  rejected: 'text-bad',
  ignored: 'text-ink-3',
  lost: 'text-ink-3 border-dashed',
  delayed: 'text-warn border-dashed',
  duplicated: 'text-warn border-dashed',
};

export function EventGraphic(props: {
  readonly members: readonly number[];
  readonly row: DiagramRow;
  /** This row sent the message of the selected one. */
  readonly isOrigin: boolean;
}) {
  const text = useLabText();
  const { members, row, isOrigin } = props;
  const { member, message, roles } = row;
  const percentOf = (id: number) => ((members.indexOf(id) + 0.5) / members.length) * 100;
  const position = { left: `${percentOf(member)}%` };
  const title = text(row.title);
  return (
    <div className="relative bg-inherit text-2xs whitespace-nowrap">
      {members.map((id, i) => (
        <span
          key={id}
          className={classNames('absolute inset-y-0 -translate-x-1/2', lifelines[roles[i] ?? 'follower'])}
          style={{ left: `${percentOf(id)}%` }}
        />
      ))}
      {message === null ? (
        <span
          className={classNames(
            'absolute top-2 -translate-x-1/2 rounded-full border px-2 py-px font-medium',
            roles[members.indexOf(member)] === 'crashed'
              ? 'border-bad bg-bad-soft text-bad'
              : 'border-line-strong bg-sunken',
            isOrigin && 'ring-2 ring-accent',
          )}
          style={position}
        >
          {title}
        </span>
      ) : (
        <>
          <Arrow
            from={percentOf(message.from)}
            to={percentOf(member)}
            status={message.status}
            title={title}
          />
          {isOrigin && (
            <span
              className="absolute top-[1.1875rem] size-4 -translate-x-1/2 rounded-full border-2 border-accent"
              style={position}
            />
          )}
          {row.advancesCommit && (
            <span
              className={classNames(
                'absolute top-[1.1875rem] flex size-4 items-center justify-center rounded-full bg-ok text-surface',
                member > message.from ? 'ml-2.5' : '-ml-6.5',
              )}
              style={position}
            >
              <Check size="0.75rem" strokeWidth={3} />
            </span>
          )}
        </>
      )}
    </div>
  );
}

/** `from` and `to` are percentages of the row. A message that does not arrive stops short of its recipient. */
function Arrow(props: {
  readonly from: number;
  readonly to: number;
  readonly status: MessageStatus;
  readonly title: string;
}) {
  const text = useLabText();
  const { from, to, status } = props;
  const isRightward = to > from;
  const arrives = status !== 'lost' && status !== 'delayed' && status !== 'duplicated';
  const end = arrives ? to : to + (isRightward ? -4 : 4);
  return (
    <div
      className={classNames(
        'absolute top-[1.625rem] border-b-[1.5px] border-current bg-inherit bg-clip-padding',
        arrows[status],
        isRightward ? 'mr-2' : 'ml-2',
      )}
      style={{ left: `${Math.min(from, end)}%`, right: `${100 - Math.max(from, end)}%` }}
    >
      <span className="absolute -top-5 left-1/2 -translate-x-1/2 bg-inherit px-1">
        <span className="font-mono">{props.title}</span>
        {status !== 'processed' && status !== 'received' && (
          <span className="font-medium"> · {text(labText[status])}</span>
        )}
      </span>
      {status === 'lost' ? (
        <X
          size="0.875rem"
          strokeWidth={2.5}
          className={classNames('absolute -bottom-2 text-bad', isRightward ? '-right-2' : '-left-2')}
        />
      ) : (
        <span
          className={classNames(
            'absolute -bottom-[4.5px] border-y-4 border-y-transparent',
            isRightward ? '-right-1.5 border-l-8' : '-left-1.5 border-r-8',
          )}
        />
      )}
    </div>
  );
}

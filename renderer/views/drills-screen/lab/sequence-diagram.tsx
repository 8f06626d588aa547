/**
 * The sequence diagram of the Lab and of a recorded failure. It is a list box, in which each event's name is its
 * text equivalent.
 */
import type { ReactNode } from 'react';
import type { Diagram, DiagramRow } from '#api/history/accounts.ts';
import { labText } from '#renderer/i18n/messages/lab.en.ts';
import { classNames } from '#renderer/ui/class-names.ts';
import { EventDetails } from './event-details.tsx';
import { EventGraphic } from './event-graphic.tsx';
import { type LabText, useLabText } from './use-lab-text.ts';
import { useListbox } from './use-listbox.ts';

/** The event number, the lifelines and, if there is room, the explanation. */
const columns = 'grid grid-cols-[2.25rem_minmax(0,1fr)] @4xl:grid-cols-[2.25rem_minmax(0,4fr)_minmax(0,3fr)]';

export function describeRow(
  text: LabText,
  { title, message, member, sentences }: DiagramRow,
  number: number,
): string {
  const link = message === null ? '' : ` ${text(labText.link({ from: message.from, to: member }))}`;
  return `${number}. ${text(title)}${link}. ${text(...sentences)}`;
}

interface Props extends Omit<Diagram, 'omitted'> {
  /** The index of a row. */
  readonly selected: number;
  readonly onSelect: (index: number) => void;
  readonly emptyText: string;
  /** The rows from this index on are marked. */
  readonly stepStart?: number | null;
  /** Keeps only this many rows. A recording cannot be rewound. */
  readonly onRewind?: (count: number) => void;
  readonly tools?: ReactNode;
}

export function SequenceDiagram({
  members,
  rows,
  selected,
  onSelect,
  emptyText,
  stepStart = null,
  onRewind,
  tools,
}: Props) {
  const text = useLabText();
  const selectedRow = rows[selected];
  const rewind = onRewind && (() => onRewind(selected + 1));
  const { listProps, optionProps } = useListbox({
    count: rows.length,
    selected,
    onSelect,
    keys: rewind ? { Enter: rewind } : {},
  });
  const title = text(labText.diagram);
  return (
    <section
      aria-label={title}
      className="relative flex min-h-0 grow flex-col rounded-lg border border-line bg-surface"
    >
      <h2 className="sr-only">{title}</h2>
      <div
        aria-hidden
        className={classNames(
          columns,
          'shrink-0 overflow-hidden border-b border-line py-1 [scrollbar-gutter:stable] [scrollbar-width:thin]',
        )}
      >
        <div className="col-start-2 flex text-center text-xs font-semibold">
          {members.map((id) => (
            <span key={id} className="flex-1">
              {text(labText.member({ member: id }))}
            </span>
          ))}
        </div>
      </div>
      {rows.length === 0 && <p className="absolute inset-x-0 top-16 text-center text-ink-3">{emptyText}</p>}
      <div
        role="listbox"
        {...listProps}
        aria-label={title}
        className="relative min-h-0 grow overflow-x-hidden overflow-y-auto -outline-offset-2 [scrollbar-gutter:stable]"
      >
        {rows.map((row, i) => (
          // biome-ignore lint/a11y/useFocusableInteractive: the list keeps the focus and names its active option.
          <div
            // biome-ignore lint/suspicious/noArrayIndexKey: an event is identified by its position.
            key={i}
            role="option"
            {...optionProps(i)}
            aria-label={describeRow(text, row, i + 1)}
            className={classNames(
              columns,
              'h-9 cursor-pointer bg-surface hover:bg-hover aria-selected:bg-accent-soft @4xl:h-10',
            )}
          >
            <span
              className={classNames(
                'flex items-center justify-center border-l-2 text-2xs',
                stepStart !== null && i >= stepStart
                  ? 'border-accent font-semibold text-accent'
                  : 'border-transparent text-ink-3',
              )}
            >
              {i + 1}
            </span>
            <EventGraphic members={members} row={row} isOrigin={selectedRow?.message?.sentAt === i + 1} />
            <span className="hidden items-center pr-3 text-xs leading-4 text-ink-2 @4xl:flex">
              <span className="line-clamp-2">{text(...row.sentences)}</span>
            </span>
          </div>
        ))}
      </div>
      {selectedRow !== undefined && (
        <EventDetails
          row={selectedRow}
          number={selected + 1}
          isLatest={selected === rows.length - 1}
          onRewind={rewind}
        />
      )}
      {tools}
    </section>
  );
}

/** The selected event: its explanation, its message's fields and the messages that it sent. */
import { Undo2 } from 'lucide-react';
import type { DiagramRow } from '#api/history/accounts.ts';
import { labText } from '#renderer/i18n/messages/lab.en.ts';
import { IconButton } from '#renderer/ui/button.tsx';
import { ScrollRegion } from '#renderer/ui/scroll-region.tsx';
import { Tag } from '#renderer/ui/tag.tsx';
import { useFormats } from '../../shared/text/use-formats.ts';
import { MessageFields } from './message-fields.tsx';
import { useLabText } from './use-lab-text.ts';

const tones = {
  received: 'idle',
  processed: 'ok',
  rejected: 'bad',
  ignored: 'idle',
  lost: 'bad',
  delayed: 'warn',
  duplicated: 'warn',
} as const;

export function EventDetails(props: {
  readonly row: DiagramRow;
  readonly number: number;
  readonly isLatest: boolean;
  readonly onRewind: (() => void) | undefined;
}) {
  const text = useLabText();
  const { duration } = useFormats();
  const { number, isLatest, onRewind } = props;
  const { title, member, message, sentences, sent, elapsedMs } = props.row;
  return (
    <ScrollRegion
      label={text(labText.details)}
      className="h-32 shrink-0 overflow-y-auto rounded-b-lg border-t border-line px-3 pb-1 -outline-offset-2"
    >
      <div className="flex h-8 items-center gap-2 text-xs whitespace-nowrap">
        <span className="text-ink-3">{number}</span>
        <span className="font-mono font-semibold">{text(title)}</span>
        {message !== null && <Tag tone={tones[message.status]}>{text(labText[message.status])}</Tag>}
        {message !== null && (
          <span className="truncate text-ink-3">
            {message.from} → {member}
            {message.sentAt !== null && ` · ${text(labText.sentAt({ number: message.sentAt }))}`}
          </span>
        )}
        {elapsedMs !== undefined && <span className="ml-auto text-ink-3">+{duration(elapsedMs)}</span>}
        {onRewind !== undefined && (
          <IconButton
            label={text(labText.rewind)}
            className="ml-auto"
            unavailable={isLatest ? text(labText.isLatest) : null}
            onClick={onRewind}
          >
            <Undo2 size="0.875rem" aria-hidden />
          </IconButton>
        )}
      </div>
      {message !== null && <MessageFields fields={message.fields} />}
      <p className="py-0.5">{text(...sentences)}</p>
      {sent.length > 0 && (
        <div className="flex gap-2 text-2xs text-ink-3">
          <span className="shrink-0">{text(labText.sends)}</span>
          <MessageFields fields={sent} />
        </div>
      )}
    </ScrollRegion>
  );
}

/** The messages in flight with their fields, and the actions on the selected one. */
import { useState } from 'react';
import { messageFields, messageName } from '#features/practice/lab/message-format.ts';
import type { Action, MessageAction } from '#features/practice/lab/model.ts';
import type { World } from '#features/practice/lab/world.ts';
import { labText } from '#renderer/i18n/messages/lab.en.ts';
import { Panel } from '#renderer/ui/panel.tsx';
import { Tag } from '#renderer/ui/tag.tsx';
import { MessageFields } from './message-fields.tsx';
import { ShortcutButton } from './shortcut-button.tsx';
import { useLabText } from './use-lab-text.ts';
import { useListbox } from './use-listbox.ts';

const kinds = ['deliver', 'drop', 'duplicate', 'delay'] as const;

export function InFlightPanel(props: {
  readonly world: World;
  readonly onAct: (action: Action) => void;
  readonly onDeliverAll: () => void;
}) {
  const text = useLabText();
  const { world, onAct } = props;
  const { inFlight } = world;
  const { algorithm } = world.setup;
  const [selectedId, select] = useState<number | null>(null);
  // The default is the oldest message that is not delayed.
  const oldest = inFlight.find(({ isDelayed }) => !isDelayed);
  const selected = inFlight.find(({ id }) => id === selectedId) ?? oldest ?? inFlight[0];
  const act = (kind: MessageAction['kind']) => {
    if (selected !== undefined) onAct({ kind, id: selected.id });
    if (kind !== 'duplicate') select(null);
  };
  const { listProps, optionProps } = useListbox({
    count: inFlight.length,
    selected: selected === undefined ? 0 : inFlight.indexOf(selected),
    onSelect: (index) => select(inFlight[index]?.id ?? null),
    keys: { Enter: () => act('deliver'), Delete: () => act('drop') },
  });
  const reason = world.whyUnavailable({ kind: 'deliver', id: selected?.id ?? 0 });
  const unavailable = reason === null ? null : text(reason);
  const deliverAll = (
    <ShortcutButton
      shortcut="lab.deliverAll"
      tone="quiet"
      unavailable={unavailable ?? (oldest === undefined ? text(labText.allDelayed) : null)}
      onPress={props.onDeliverAll}
    >
      {text(labText.deliverAll)}
    </ShortcutButton>
  );
  return (
    <Panel title={text(labText.inFlight)} className="grow" aside={deliverAll}>
      <div className="grid shrink-0 grid-cols-2 gap-1 px-3 pb-2">
        {kinds.map((kind) => (
          <ShortcutButton
            key={kind}
            shortcut={`lab.${kind}`}
            unavailable={unavailable}
            onPress={() => act(kind)}
          >
            {text(labText[kind])}
          </ShortcutButton>
        ))}
      </div>
      <div className="relative min-h-0 grow border-t border-line">
        {inFlight.length === 0 && (
          <p className="absolute inset-x-0 p-3 text-ink-3">{text(labText.noMessages)}</p>
        )}
        <div
          role="listbox"
          {...listProps}
          aria-label={text(labText.inFlight)}
          className="relative h-full overflow-y-auto rounded-b-lg p-1 -outline-offset-2"
        >
          {inFlight.map(({ id, from, to, message, isDelayed }, index) => (
            // biome-ignore lint/a11y/useFocusableInteractive: the list keeps the focus and names its active option.
            <div
              key={id}
              role="option"
              {...optionProps(index)}
              onDoubleClick={() => act('deliver')}
              className="cursor-pointer rounded-r-md border-l-2 border-transparent px-2 py-1 select-none hover:bg-hover aria-selected:border-accent aria-selected:bg-accent-soft"
            >
              <div className="flex items-center gap-2 font-mono text-xs font-semibold">
                <span aria-hidden>
                  {from} → {to}
                </span>
                {messageName(algorithm, message)}{' '}
                <span className="sr-only">{text(labText.link({ from, to }))}</span>
                <span className="ml-auto font-sans">
                  {isDelayed && <Tag tone="warn">{text(labText.delayed)}</Tag>}
                </span>
              </div>
              <MessageFields fields={messageFields(algorithm, message)} />
            </div>
          ))}
        </div>
      </div>
    </Panel>
  );
}

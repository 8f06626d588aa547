/** Dropdown of completions for the path input. */
import { useEffect, useRef } from 'react';
import type { ListedChild } from '../../../../cluster/api/tree-listing.ts';
import { useTranslate } from '../../../i18n/language-context.tsx';
import { classNames } from '../../../ui/class-names.ts';
import { useFormats } from '../../use-formats.ts';

export function Completions(props: {
  readonly id: string;
  readonly items: readonly ListedChild[];
  readonly active: number;
  readonly onChoose: (index: number) => void;
}) {
  const t = useTranslate();
  const { count } = useFormats();
  const { id, items, active } = props;
  const list = useRef<HTMLDivElement>(null);
  useEffect(() => list.current?.children[active]?.scrollIntoView({ block: 'nearest' }), [active]);
  return (
    <div
      ref={list}
      id={`${id}-list`}
      role="listbox"
      tabIndex={-1}
      aria-label={t('path.completions')}
      className="absolute top-full left-0 z-30 mt-1 max-h-72 w-[min(28rem,100%)] overflow-y-auto rounded-lg bg-surface p-1 text-sm shadow-overlay"
    >
      {items.map(({ name, stat }, index) => (
        // biome-ignore lint/a11y/useFocusableInteractive: the input keeps focus and sets aria-activedescendant.
        // biome-ignore lint/a11y/useKeyWithClickEvents: the field handles the keys.
        <div
          key={name}
          id={`${id}-${index}`}
          role="option"
          aria-selected={index === active}
          onMouseDown={(event) => event.preventDefault()}
          onClick={() => props.onChoose(index)}
          className={classNames(
            'flex cursor-pointer justify-between gap-4 rounded px-2 py-0.5 font-mono text-xs',
            index === active ? 'bg-accent-soft' : 'hover:bg-hover',
          )}
        >
          <span className="truncate">{name}</span>
          {stat !== null && stat.numChildren > 0 && (
            <span className="text-ink-3">{count(stat.numChildren)}</span>
          )}
        </div>
      ))}
    </div>
  );
}

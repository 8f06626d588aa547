/** Znode path input with completions from the server. */

import { CornerDownLeft } from 'lucide-react';
import { type KeyboardEvent, useEffect, useId, useRef, useState } from 'react';
import type { ListedChild } from '#api/tree/tree-listing.ts';
import { escapeControls } from '#base/command-text.ts';
import { editedPath, normalizeZnodePath } from '#renderer/format/znode-path.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { TextInput } from '#renderer/ui/field.tsx';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { useFormats } from '../../shared/text/use-formats.ts';

const completionDebounceMs = 60;

export function PathInput({ path }: { readonly path: string }) {
  const t = useTranslate();
  const { navigate } = useOperations();
  const id = useId();
  const [inputText, setInputText] = useState(path);
  const [isOpen, setOpen] = useState(false);
  const [active, setActive] = useState(-1);
  const children = useCompletions(inputText, isOpen);
  const input = useRef<HTMLInputElement>(null);
  const show = (isShown: boolean) => {
    setOpen(isShown);
    setActive(-1);
  };
  const edit = (text: string) => {
    setInputText(text);
    show(true);
  };
  const visit = (text: string) => {
    const target = parsePastedPath(text);
    setInputText(target);
    show(false);
    navigate({ screen: 'znodes', path: target });
  };
  const completed = (index: number): string | null => {
    const child = children[index];
    if (child === undefined) return null;
    const isLeaf = child.stat?.numChildren === 0;
    return `${inputText.slice(0, inputText.lastIndexOf('/') + 1)}${child.name}${isLeaf ? '' : '/'}`;
  };
  const handleKeyDown = (event: KeyboardEvent) => {
    const isShown = isOpen && children.length > 0;
    const run = keyAction(event, {
      isShown,
      isPartialName: !inputText.endsWith('/'),
      move: (step) =>
        isShown ? setActive(Math.min(children.length - 1, Math.max(-1, active + step))) : setOpen(true),
      cancel: isShown ? () => show(false) : () => setInputText(path),
      visit: isShown && active >= 0 ? () => visit(completed(active) ?? inputText) : null,
      complete: () => edit(completed(Math.max(0, active)) ?? inputText),
    });
    if (run === null) return;
    event.preventDefault();
    run();
  };
  return (
    <form
      className="relative flex min-w-0 grow gap-1.5"
      onSubmit={(event) => {
        event.preventDefault();
        visit(inputText);
      }}
      onBlur={({ currentTarget, relatedTarget }) => {
        if (!currentTarget.contains(relatedTarget)) show(false);
      }}
    >
      <TextInput
        ref={input}
        role="combobox"
        aria-label={t('znodes.path')}
        aria-autocomplete="list"
        aria-expanded={isOpen && children.length > 0}
        aria-controls={`${id}-list`}
        {...(active >= 0 ? { 'aria-activedescendant': `${id}-${active}` } : {})}
        title={t('znodes.pathHelp')}
        value={escapeControls(inputText)}
        onChange={({ target }) => edit(editedPath(target.value, inputText))}
        onKeyDown={handleKeyDown}
        className="min-w-0 grow font-mono text-xs"
      />
      {isOpen && children.length > 0 && (
        <Completions
          id={id}
          items={children}
          active={active}
          onChoose={(index) => {
            edit(completed(index) ?? inputText);
            input.current?.focus();
          }}
        />
      )}
      {inputText !== path && (
        <Button type="submit" icon={<CornerDownLeft size="0.875rem" aria-hidden />}>
          {t('znodes.go')}
        </Button>
      )}
    </form>
  );
}

function keyAction(
  event: KeyboardEvent,
  field: {
    readonly isShown: boolean;
    readonly isPartialName: boolean;
    readonly move: (step: number) => void;
    readonly cancel: () => void;
    /** Null lets Enter submit the form. */
    readonly visit: (() => void) | null;
    readonly complete: () => void;
  },
): (() => void) | null {
  switch (event.key) {
    case 'ArrowDown':
      return () => field.move(1);
    case 'ArrowUp':
      return field.isShown ? () => field.move(-1) : null;
    case 'Escape':
      return field.cancel;
    case 'Enter':
      return field.visit;
    case 'Tab':
      // Tab completes only a partial name, so that it can still move focus out of the field.
      return field.isShown && field.isPartialName && !event.shiftKey ? field.complete : null;
    default:
      return null;
  }
}

const noCompletions: readonly ListedChild[] = [];

function useCompletions(inputText: string, isEnabled: boolean): readonly ListedChild[] {
  const { complete } = useOperations();
  const [result, setResult] = useState<{ readonly query: string; readonly items: readonly ListedChild[] }>({
    query: '',
    items: noCompletions,
  });
  useEffect(() => {
    if (!isEnabled || !inputText.startsWith('/')) return;
    let isCurrent = true;
    const timer = setTimeout(() => {
      void complete(inputText).then((items) => isCurrent && setResult({ query: inputText, items }));
    }, completionDebounceMs);
    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  }, [inputText, isEnabled, complete]);
  return result.query === inputText ? result.items : noCompletions;
}

/** Strips quotes and the host list of a connection string from a pasted path. */
function parsePastedPath(text: string): string {
  const bare = text.trim().replace(/^["'`]+|["'`,;]+$/g, '');
  return normalizeZnodePath(bare.replace(/^(?:\w+:\/\/)?[\w.-]+:\d+(?:,[\w.-]+:\d+)*(?=\/|$)/, ''));
}

/** Dropdown of completions for the path input. */
function Completions(props: {
  readonly id: string;
  readonly items: readonly ListedChild[];
  readonly active: number;
  readonly onChoose: (index: number) => void;
}) {
  const t = useTranslate();
  const { count } = useFormats();
  const { id, items, active } = props;
  const list = useRef<HTMLDivElement>(null);
  useEffect(() => {
    list.current?.children[active]?.scrollIntoView({ block: 'nearest' });
  }, [active]);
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
          <span className="truncate">{escapeControls(name)}</span>
          {stat !== null && stat.numChildren > 0 && (
            <span className="text-ink-3">{count(stat.numChildren)}</span>
          )}
        </div>
      ))}
    </div>
  );
}

/** Znode path input with completions from the server. */
import { CornerDownLeft } from 'lucide-react';
import { type KeyboardEvent, useEffect, useId, useRef, useState } from 'react';
import type { ListedChild } from '../../../../cluster/api/tree-listing.ts';
import { tidyPath } from '../../../format/znode-path.ts';
import { useTranslate } from '../../../i18n/language-context.tsx';
import { Button } from '../../../ui/button.tsx';
import { TextInput } from '../../../ui/field.tsx';
import { useOperations } from '../../operations-context.tsx';
import { Completions } from './completions.tsx';

const askPauseMs = 60;

export function PathInput({ path }: { readonly path: string }) {
  const t = useTranslate();
  const { go } = useOperations();
  const id = useId();
  const [typed, setTyped] = useState(path);
  const [isOpen, setOpen] = useState(false);
  const [active, setActive] = useState(-1);
  const children = useCompletions(typed, isOpen);
  const input = useRef<HTMLInputElement>(null);
  const show = (isShown: boolean) => {
    setOpen(isShown);
    setActive(-1);
  };
  const type = (text: string) => {
    setTyped(text);
    show(true);
  };
  const visit = (text: string) => {
    const target = pathIn(text);
    setTyped(target);
    show(false);
    go({ screen: 'znodes', path: target });
  };
  const completed = (at: number): string | null => {
    const child = children[at];
    if (child === undefined) return null;
    const isLeaf = child.stat?.numChildren === 0;
    return `${typed.slice(0, typed.lastIndexOf('/') + 1)}${child.name}${isLeaf ? '' : '/'}`;
  };
  const pressed = (event: KeyboardEvent) => {
    const isShown = isOpen && children.length > 0;
    const run = keyAction(event, {
      isShown,
      isHalfTyped: !typed.endsWith('/'),
      move: (step) =>
        isShown ? setActive(Math.min(children.length - 1, Math.max(-1, active + step))) : setOpen(true),
      leave: isShown ? () => show(false) : () => setTyped(path),
      visit: isShown && active >= 0 ? () => visit(completed(active) ?? typed) : null,
      complete: () => type(completed(Math.max(0, active)) ?? typed),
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
        visit(typed);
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
        value={typed}
        onChange={({ target }) => type(target.value)}
        onKeyDown={pressed}
        className="min-w-0 grow font-mono text-xs"
      />
      {isOpen && children.length > 0 && (
        <Completions
          id={id}
          items={children}
          active={active}
          onChoose={(at) => {
            type(completed(at) ?? typed);
            input.current?.focus();
          }}
        />
      )}
      {typed !== path && (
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
    readonly isHalfTyped: boolean;
    readonly move: (step: number) => void;
    readonly leave: () => void;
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
      return field.leave;
    case 'Enter':
      return field.visit;
    case 'Tab':
      // Tab completes only a partial name, so that it can still move focus out of the field.
      return field.isShown && field.isHalfTyped && !event.shiftKey ? field.complete : null;
    default:
      return null;
  }
}

const nothing: readonly ListedChild[] = [];

function useCompletions(typed: string, isWanted: boolean): readonly ListedChild[] {
  const { complete } = useOperations();
  const [found, setFound] = useState<{ readonly of: string; readonly items: readonly ListedChild[] }>({
    of: '',
    items: nothing,
  });
  useEffect(() => {
    if (!isWanted || !typed.startsWith('/')) return;
    let isCurrent = true;
    const timer = setTimeout(() => {
      void complete(typed).then((items) => isCurrent && setFound({ of: typed, items }));
    }, askPauseMs);
    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  }, [typed, isWanted, complete]);
  return found.of === typed ? found.items : nothing;
}

/** Strips quotes and the host list of a connection string from a pasted path. */
function pathIn(text: string): string {
  const bare = text.trim().replace(/^["'`]+|["'`,;]+$/g, '');
  return tidyPath(bare.replace(/^(?:\w+:\/\/)?[\w.-]+:\d+(?:,[\w.-]+:\d+)*(?=\/|$)/, ''));
}

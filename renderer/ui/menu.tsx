/** Dropdown and context menus. */
import { DropdownMenu as Radix } from 'radix-ui';
import type { ReactElement, ReactNode, Ref, RefObject } from 'react';
import { useBlocked } from './blocked.tsx';
import { classNames } from './class-names.ts';

const surface =
  'z-40 max-h-(--radix-dropdown-menu-content-available-height) min-w-56 animate-[appear_120ms_ease-out] overflow-y-auto rounded-lg bg-surface p-1 text-sm text-ink shadow-overlay';

export function Menu(props: {
  readonly trigger: ReactElement;
  readonly triggerRef?: Ref<HTMLButtonElement>;
  readonly children: ReactNode;
  readonly align?: 'start' | 'center' | 'end';
}) {
  return (
    <Radix.Root modal={false}>
      <Radix.Trigger asChild {...(props.triggerRef === undefined ? {} : { ref: props.triggerRef })}>
        {props.trigger}
      </Radix.Trigger>
      <Radix.Portal>
        <Radix.Content align={props.align ?? 'end'} sideOffset={4} collisionPadding={8} className={surface}>
          {props.children}
        </Radix.Content>
      </Radix.Portal>
    </Radix.Root>
  );
}

/**
 * A context menu at viewport coordinates; closed if `at` is null. It uses no portal, so that it stays inside
 * its landmark for screen readers.
 */
export function MenuAt(props: {
  readonly at: { readonly x: number; readonly y: number } | null;
  readonly onClose: () => void;
  /** Focus target on close. */
  readonly returnTo: RefObject<HTMLElement | null>;
  readonly children: ReactNode;
}) {
  const { at, onClose, returnTo } = props;
  if (at === null) return null;
  return (
    <Radix.Root open onOpenChange={(open) => !open && onClose()} modal={false}>
      <Radix.Trigger asChild>
        <span aria-hidden className="fixed size-0" style={{ left: at.x, top: at.y }} />
      </Radix.Trigger>
      <Radix.Content
        align="start"
        sideOffset={2}
        collisionPadding={8}
        className={surface}
        onCloseAutoFocus={(event) => {
          event.preventDefault();
          // Do not take the focus from a dialog that an item opened.
          if (document.activeElement === document.body) returnTo.current?.focus();
        }}
      >
        {props.children}
      </Radix.Content>
    </Radix.Root>
  );
}

const row =
  'flex w-full items-center gap-2.5 rounded-md px-2 py-1 outline-none data-[disabled]:opacity-45 data-[highlighted]:bg-hover';

export function MenuItem(props: {
  readonly icon: ReactNode;
  readonly label: string;
  readonly hint?: string;
  /** Shown on a second line. */
  readonly detail?: string;
  /** A trailing icon, such as a check mark. */
  readonly mark?: ReactNode;
  readonly tone?: 'danger';
  readonly disabled?: boolean;
  /** Set if the item modifies the ensemble. See `useBlocked`. */
  readonly changes?: boolean;
  /** Disables the item and shows this reason below the label. */
  readonly unavailable?: string | null;
  /** Selecting the item leaves the menu open. */
  readonly keepsOpen?: boolean;
  readonly onSelect?: () => void;
}) {
  const blockedReason = useBlocked(props.changes === true);
  const { unavailable = null } = props;
  const hint = unavailable === null ? (blockedReason ?? props.hint) : undefined;
  return (
    <Radix.Item
      disabled={props.disabled === true || (unavailable ?? blockedReason) !== null}
      onSelect={(event) => {
        if (props.keepsOpen) event.preventDefault();
        props.onSelect?.();
      }}
      className={classNames(
        row,
        props.tone === 'danger' && 'text-bad',
        unavailable !== null && 'text-ink-3 opacity-100!',
      )}
    >
      <span className="flex w-4 justify-center">{props.icon}</span>
      <span className="min-w-0 grow">
        <span className="flex items-baseline justify-between gap-6">
          {props.label}
          {hint !== undefined && <span className="text-xs text-ink-3">{hint}</span>}
        </span>
        {unavailable !== null && <span className="block max-w-96 text-xs">{unavailable}</span>}
        {props.detail !== undefined && (
          <span className="block max-w-96 truncate text-xs text-ink-3">{props.detail}</span>
        )}
      </span>
      {props.mark !== undefined && <span className="w-4 text-accent">{props.mark}</span>}
    </Radix.Item>
  );
}

export function MenuHeading(props: { readonly children: ReactNode }) {
  return (
    <Radix.Label className="px-2 pt-1.5 pb-1 text-xs font-medium text-ink-3">{props.children}</Radix.Label>
  );
}

export function MenuSeparator() {
  return <Radix.Separator className="mx-1 my-1 h-px bg-line" />;
}

export function MenuChoice<Value extends string>(props: {
  readonly value: Value;
  readonly choices: readonly { readonly value: Value; readonly label: string }[];
  readonly onChoose: (value: Value) => void;
}) {
  return (
    <Radix.RadioGroup
      value={props.value}
      onValueChange={(chosen) => {
        const choice = props.choices.find(({ value }) => value === chosen);
        if (choice !== undefined) props.onChoose(choice.value);
      }}
    >
      {props.choices.map(({ value, label }) => (
        <Radix.RadioItem
          key={value}
          value={value}
          onSelect={(event) => event.preventDefault()}
          className={row}
        >
          <span className="flex w-4 justify-center">
            <Radix.ItemIndicator className="size-1.5 rounded-full bg-accent" />
          </span>
          {label}
        </Radix.RadioItem>
      ))}
    </Radix.RadioGroup>
  );
}

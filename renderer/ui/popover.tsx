/** A floating panel anchored to a button. */
import { Popover as Radix } from 'radix-ui';
import type { ReactElement, ReactNode } from 'react';
import { classNames } from './class-names.ts';
import { ErrorBoundary } from './error-boundary.tsx';

export function Popover(props: {
  readonly label: string;
  readonly trigger: ReactElement;
  /** Use with `onOpenChange` for a controlled popover. */
  readonly open?: boolean;
  readonly onOpenChange?: (open: boolean) => void;
  readonly align?: 'start' | 'end';
  readonly size?: 'normal' | 'wide';
  readonly children: ReactNode;
}) {
  return (
    <Radix.Root
      {...(props.open === undefined ? {} : { open: props.open })}
      {...(props.onOpenChange === undefined ? {} : { onOpenChange: props.onOpenChange })}
    >
      <Radix.Trigger asChild>{props.trigger}</Radix.Trigger>
      <Radix.Portal>
        <Radix.Content
          aria-label={props.label}
          align={props.align ?? 'start'}
          sideOffset={6}
          collisionPadding={8}
          className={classNames(
            'z-40 max-h-(--radix-popover-content-available-height) animate-[appear_120ms_ease-out] overflow-y-auto rounded-lg bg-surface p-3 text-sm shadow-overlay',
            props.size === 'wide' ? 'w-[min(36rem,92vw)]' : 'w-[min(26rem,92vw)]',
          )}
        >
          <ErrorBoundary>{props.children}</ErrorBoundary>
        </Radix.Content>
      </Radix.Portal>
    </Radix.Root>
  );
}

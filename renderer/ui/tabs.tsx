/** Tabs with arrow-key navigation. */

import { Tabs as Radix } from 'radix-ui';
import type { ReactNode } from 'react';
import { classNames } from './class-names.ts';
import { ErrorBoundary } from './error-boundary.tsx';
import { Tooltip } from './tooltip.tsx';

export interface Tab<Value extends string> {
  readonly value: Value;
  readonly label: ReactNode;
  readonly content: ReactNode;
  /** The tooltip of the tab button. */
  readonly hint?: string | null;
  /** Applied to the tab button, for example to hide it in wide layouts. */
  readonly className?: string;
}

export function Tabs<Value extends string>(props: {
  readonly label: string;
  readonly value: Value;
  readonly tabs: readonly Tab<Value>[];
  readonly onChoose: (value: Value) => void;
  /** Shown at the end of the tab bar. */
  readonly aside?: ReactNode;
}) {
  return (
    <Radix.Root
      value={props.value}
      onValueChange={(chosen) => {
        const tab = props.tabs.find(({ value }) => value === chosen);
        if (tab !== undefined) props.onChoose(tab.value);
      }}
      className="flex min-h-0 grow flex-col"
    >
      <div className="flex min-h-9 shrink-0 items-center justify-between gap-3 border-b border-line px-3">
        <Radix.List aria-label={props.label} className="flex flex-wrap gap-x-4 @max-sm:gap-x-2.5">
          {props.tabs.map(({ value, label, hint = null, className }) => (
            <Tooltip key={value} text={hint}>
              <Radix.Trigger
                value={value}
                className={classNames(
                  '-mx-1 -mb-px h-9 border-b-2 px-1 -outline-offset-2 border-transparent text-sm font-medium whitespace-nowrap text-ink-2 hover:text-ink aria-selected:border-accent aria-selected:text-ink',
                  className,
                )}
              >
                {label}
              </Radix.Trigger>
            </Tooltip>
          ))}
        </Radix.List>
        {props.aside}
      </div>
      {props.tabs.map(({ value, content }) => (
        <Radix.Content key={value} value={value} className="flex min-h-0 grow flex-col outline-offset-[-2px]">
          <ErrorBoundary>{content}</ErrorBoundary>
        </Radix.Content>
      ))}
    </Radix.Root>
  );
}

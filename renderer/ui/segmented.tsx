/** A segmented control for choosing one of a few options. */

import { ToggleGroup as Radix } from 'radix-ui';
import { useBlocked } from './blocked.tsx';
import { classNames } from './class-names.ts';
import { Tooltip } from './tooltip.tsx';

export function Segmented<Value extends string>(props: {
  readonly label: string;
  readonly value: Value;
  readonly choices: readonly {
    readonly value: Value;
    readonly label: string;
    readonly disabled?: boolean;
    readonly hint?: string | null;
  }[];
  /** Set if the control modifies the ensemble. See `useBlocked`. */
  readonly changes?: boolean;
  readonly onChoose: (value: Value) => void;
}) {
  const blockedReason = useBlocked(props.changes === true);
  return (
    <Radix.Root
      type="single"
      aria-label={props.label}
      {...(blockedReason === null ? {} : { title: blockedReason })}
      value={props.value}
      onValueChange={(chosen) => {
        const choice = props.choices.find(({ value }) => value === chosen);
        if (choice !== undefined) props.onChoose(choice.value);
      }}
      className="inline-flex h-7 w-fit shrink-0 rounded-md border border-line bg-sunken p-px"
    >
      {props.choices.map(({ value, label, disabled, hint = null }) => (
        <Tooltip key={value} text={hint}>
          <Radix.Item
            value={value}
            disabled={disabled === true || blockedReason !== null}
            className={classNames(
              'whitespace-nowrap rounded-[5px] px-2 text-xs font-medium text-ink-2 hover:text-ink',
              'disabled:cursor-not-allowed disabled:opacity-45 aria-checked:bg-surface',
              'aria-checked:text-ink',
              'aria-checked:shadow-[0_0_0_1px_var(--line),0_1px_2px_rgb(0_0_0/8%)]',
            )}
          >
            {label}
          </Radix.Item>
        </Tooltip>
      ))}
    </Radix.Root>
  );
}

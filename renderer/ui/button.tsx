/** Text buttons and icon buttons. An icon button's label is its accessible name and tooltip. */
import type { ComponentProps, MouseEvent, ReactNode } from 'react';
import { useBlocked } from './blocked.tsx';
import { classNames } from './class-names.ts';
import { Tooltip } from './tooltip.tsx';

type Tone = 'plain' | 'primary' | 'danger' | 'quiet';

const tones: Readonly<Record<Tone, string>> = {
  plain: 'border-line bg-surface text-ink hover:border-line-strong hover:bg-hover',
  primary: 'border-transparent bg-accent text-on-accent hover:brightness-110',
  danger: 'border-transparent bg-bad text-on-bad hover:brightness-110',
  quiet: 'border-transparent text-ink-2 hover:bg-hover hover:text-ink',
};

const baseClasses =
  'inline-flex h-7 shrink-0 items-center justify-center gap-1.5 rounded-md border text-sm font-medium whitespace-nowrap select-none disabled:cursor-not-allowed disabled:opacity-45 aria-disabled:cursor-not-allowed aria-disabled:opacity-45';

/** Set `changes` if the button modifies the ensemble. It is then disabled while changes are blocked. */
interface WriteProps {
  readonly changes?: boolean;
  /** Disables the button and shows this reason. */
  readonly unavailable?: string | null;
}

type ButtonProps = ComponentProps<'button'> &
  WriteProps & {
    readonly tone?: Tone;
    readonly icon?: ReactNode;
    /** The tooltip while the button is available. */
    readonly hint?: string | null;
  };

export function Button({
  tone = 'plain',
  icon,
  hint,
  className,
  children,
  changes = false,
  unavailable,
  ...rest
}: ButtonProps) {
  const blockedReason = useBlocked(changes, unavailable);
  const button = (
    <button
      type="button"
      className={classNames(baseClasses, 'px-2.5', tones[tone], className)}
      {...rest}
      {...(blockedReason === null ? {} : blockedProps)}
    >
      {icon}
      {children}
    </button>
  );
  return changes || unavailable !== undefined || hint !== undefined ? (
    <Tooltip text={blockedReason ?? hint ?? null}>{button}</Tooltip>
  ) : (
    button
  );
}

/** `aria-disabled` keeps the button focusable, so keyboard and screen reader users can get the reason. */
const blockedProps = {
  'aria-disabled': true,
  disabled: false,
  onClick: (event: MouseEvent<HTMLButtonElement>) => event.preventDefault(),
} as const;

type IconButtonProps = Omit<ComponentProps<'button'>, 'aria-label'> &
  WriteProps & {
    readonly label: string;
    readonly tone?: Tone;
  };

export function IconButton({
  label,
  tone = 'quiet',
  className,
  changes = false,
  unavailable,
  ...rest
}: IconButtonProps) {
  const blockedReason = useBlocked(changes, unavailable);
  return (
    <Tooltip text={blockedReason === null ? label : `${label}: ${blockedReason}`}>
      <button
        type="button"
        aria-label={label}
        className={classNames(baseClasses, 'w-7', tones[tone], className)}
        {...rest}
        {...(blockedReason === null ? {} : blockedProps)}
      />
    </Tooltip>
  );
}

/** A determinate or indeterminate progress bar. */

export function ProgressBar(props: {
  readonly label: string;
  /** From 0 to 1; null if unknown. */
  readonly done: number | null;
}) {
  const percent = props.done === null ? null : Math.round(Math.min(1, Math.max(0, props.done)) * 100);
  return (
    <div
      role="progressbar"
      aria-label={props.label}
      aria-valuemin={0}
      aria-valuemax={100}
      {...(percent === null ? {} : { 'aria-valuenow': percent })}
      className="h-1.5 w-full overflow-hidden rounded-full bg-sunken"
    >
      <div
        className={
          percent === null
            ? 'h-full w-1/3 animate-[slide_1.2s_ease-in-out_infinite] rounded-full bg-accent'
            : 'h-full rounded-full bg-accent transition-[width] duration-150'
        }
        style={percent === null ? undefined : { width: `${percent}%` }}
      />
    </div>
  );
}

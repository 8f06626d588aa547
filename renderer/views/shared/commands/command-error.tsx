/** Alert for a failed command. Renders nothing in any other state. */
import { classNames } from '#renderer/ui/class-names.ts';
import { FailureText } from '../text/failure-text.tsx';
import type { CommandState } from './use-command.ts';

export function CommandError(props: { readonly state: CommandState<unknown>; readonly className?: string }) {
  if (props.state.kind !== 'failed') return null;
  return (
    <div role="alert" className={classNames(props.className ?? '', 'text-bad')}>
      <FailureText failure={props.state.failure} />
    </div>
  );
}

/** Renders a command's progress, error or result. */
import type { ReactNode } from 'react';
import { FailureText } from '../text/failure-text.tsx';
import type { CommandState } from './use-command.ts';

export function CommandResultView<Value>(props: {
  readonly state: CommandState<Value>;
  /** Shown while the command runs. */
  readonly waiting: string;
  readonly children: (value: Value) => ReactNode;
}) {
  const { state } = props;
  switch (state.kind) {
    case 'idle':
      return null;
    case 'running':
      return <p role="status">{props.waiting}</p>;
    case 'failed':
      return (
        <div role="alert" className="text-bad">
          <FailureText failure={state.failure} />
        </div>
      );
    case 'done':
      return props.children(state.value);
  }
}

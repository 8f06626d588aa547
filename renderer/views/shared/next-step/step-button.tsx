/** The button that takes a step. A step that can lose data first shows its preview. */
import { LoaderCircle, TriangleAlert } from 'lucide-react';
import { useState } from 'react';
import type { CommandName } from '#api/commands.ts';
import type { NextStep } from '#api/recovery/next-step.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectIsLive } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { ConfirmDialog } from '#renderer/ui/confirmation.tsx';
import { CommandError } from '../commands/command-error.tsx';
import type { CommandState } from '../commands/use-command.ts';
import { MusterCommand } from '../context/host-context.tsx';
import { useOperations } from '../context/operations-context.tsx';
import { ServerText } from '../text/server-text.tsx';

/** The step that is being confirmed or taken stays on the button, even if the server's answer changes meanwhile. */
export function useTakeStep() {
  const { sendCommand, read, dispatch } = useOperations();
  const [state, setState] = useState<CommandState<null>>({ kind: 'idle' });
  const [held, hold] = useState<NextStep | null>(null);
  /** Resolves with whether the step has succeeded. */
  async function take(step: NextStep): Promise<boolean> {
    hold(step);
    setState({ kind: 'running' });
    let ended: CommandState<null> = { kind: 'idle' };
    for (const { name, input } of step.calls) {
      // The server has typed the call, and validates it again.
      const outcome = await sendCommand(name as CommandName, input as never);
      if (outcome.ok) continue;
      ended = { kind: 'failed', failure: outcome.error };
      break;
    }
    if (step.kind === 'reset') dispatch({ kind: 'frame.changed', change: { experiment: null } });
    await read('recovery.next', {});
    setState(ended);
    hold(null);
    return ended.kind === 'idle';
  }
  return { state, held, hold, take };
}

export function StepButton(props: {
  readonly step: NextStep;
  readonly taking: ReturnType<typeof useTakeStep>;
  readonly tone: 'primary' | 'quiet';
  /** The button stays on one line, and an error appears below it. */
  readonly isInTopBar?: boolean;
}) {
  const t = useTranslate();
  const localize = useLocalize();
  const live = useSelect(selectIsLive);
  const { step, taking } = props;
  const { state, held, hold, take } = taking;
  const isRunning = state.kind === 'running';
  const { dispatch } = useOperations();
  const title = localize(step.title);
  const needsConfirmation = step.preview.length > 0;
  const isDecision = step.kind === 'recover' || step.kind === 'rebuild';
  const label = isDecision ? t('decision.open') : `${title}${needsConfirmation ? '…' : ''}`;
  const press = () => {
    if (isDecision) dispatch({ kind: 'frame.changed', change: { isDeciding: true } });
    else if (needsConfirmation) hold(step);
    else void take(step);
  };
  return (
    <>
      <Button
        changes
        tone={props.tone}
        disabled={!live || isRunning}
        className={props.isInTopBar ? 'min-w-0 shrink!' : 'h-auto! min-h-7 text-left whitespace-normal!'}
        icon={isRunning && <Spinner />}
        onClick={press}
      >
        <span
          className={props.isInTopBar ? 'truncate' : undefined}
          title={props.isInTopBar ? label : undefined}
        >
          {label}
        </span>
      </Button>
      <CommandError
        state={state}
        className={
          props.isInTopBar
            ? 'absolute top-full z-30 mt-1 w-80 rounded-md bg-surface p-2 text-xs shadow-overlay'
            : 'w-full text-xs'
        }
      />
      {held !== null && !isRunning && (
        <ConfirmDialog
          title={title}
          action={title}
          onConfirm={() => void take(step)}
          onCancel={() => hold(null)}
        >
          {step.preview.map((line) => (
            <p key={String(line)} className="wrap-anywhere">
              <ServerText text={line} />
            </p>
          ))}
          <StepCommands calls={step.calls} />
        </ConfirmDialog>
      )}
    </>
  );
}

/** The icon of a step that has no button. */
export function StepIcon({ step }: { readonly step: NextStep }) {
  if (step.kind !== 'obstacle') return <Spinner />;
  return <TriangleAlert size="0.875rem" aria-hidden className="shrink-0 text-warn" />;
}

function Spinner() {
  return <LoaderCircle size="0.875rem" aria-hidden className="shrink-0 animate-[turn_1s_linear_infinite]" />;
}

export function StepCommands({ calls }: Pick<NextStep, 'calls'>) {
  return calls.map(({ command }) => (
    <code key={command} className="block font-mono text-xs whitespace-pre-wrap text-ink-3 wrap-anywhere">
      <MusterCommand args={command} />
    </code>
  ));
}

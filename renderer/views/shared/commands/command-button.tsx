/** A button that sends a command and shows its status inline. */
import { Check, LoaderCircle } from 'lucide-react';
import type { ReactNode } from 'react';
import type { CommandInput, CommandName, CommandOutput } from '#api/commands.ts';
import { isWriteCommand } from '#api/commands.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectIsLive } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { useCommandUnavailableReason } from '../capabilities/use-capability.ts';
import { FailureText } from '../text/failure-text.tsx';
import { useCommand } from './use-command.ts';

export function CommandButton<Name extends CommandName>(props: {
  readonly name: Name;
  readonly input: CommandInput<Name>;
  readonly tone?: 'plain' | 'primary' | 'danger' | 'quiet';
  readonly icon?: ReactNode;
  readonly disabled?: boolean;
  readonly onDone?: (value: CommandOutput<Name>) => void;
  readonly children: ReactNode;
}) {
  const t = useTranslate();
  const live = useSelect(selectIsLive);
  const { state, send } = useCommand(props.name);
  const unavailable = useCommandUnavailableReason(props.name);
  const running = state.kind === 'running';
  return (
    <div className="flex flex-col items-start gap-1.5">
      <div className="flex items-center gap-2">
        <Button
          tone={props.tone ?? 'plain'}
          changes={isWriteCommand(props.name)}
          unavailable={unavailable}
          disabled={!live || running || props.disabled === true}
          icon={
            running ? (
              <LoaderCircle size="0.875rem" aria-hidden className="animate-[turn_1s_linear_infinite]" />
            ) : (
              props.icon
            )
          }
          onClick={async () => {
            const outcome = await send(props.input);
            if (outcome.ok) props.onDone?.(outcome.value);
          }}
        >
          {props.children}
        </Button>
        <span role="status" className="text-xs text-ink-2">
          {running && t('command.running')}
          {state.kind === 'done' && (
            <span className="inline-flex items-center gap-1 text-ok">
              <Check size="0.75rem" aria-hidden />
              {t('command.done')}
            </span>
          )}
        </span>
      </div>
      {state.kind === 'failed' && (
        <div role="alert" className="max-w-prose rounded-md bg-bad-soft px-2.5 py-1.5 text-xs text-bad">
          <FailureText failure={state.failure} />
        </div>
      )}
    </div>
  );
}

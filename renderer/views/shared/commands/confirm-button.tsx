/** A button that sends a destructive command after a confirmation. */
import { type ReactNode, useState } from 'react';
import { type CommandInput, type CommandName, isWriteCommand } from '#api/commands.ts';
import { Button, IconButton } from '#renderer/ui/button.tsx';
import { ConfirmDialog } from '#renderer/ui/confirmation.tsx';
import { useCommandUnavailableReason } from '../capabilities/use-capability.ts';
import { CommandError } from './command-error.tsx';
import { useCommand } from './use-command.ts';

export function ConfirmButton<Name extends CommandName>(props: {
  readonly name: Name;
  readonly input: CommandInput<Name>;
  readonly label: string;
  /** What the command destroys. */
  readonly question: ReactNode;
  /** Shown in place of the label. */
  readonly icon?: ReactNode;
  readonly tone?: 'quiet';
  readonly disabled?: boolean;
  readonly onDone?: () => void;
}) {
  const { label, question, icon, disabled } = props;
  const { state, send, clear } = useCommand(props.name);
  // The command keeps the input with which its question was asked.
  const [asked, setAsked] = useState<Pick<typeof props, 'input' | 'label' | 'question'> | null>(null);
  const changes = isWriteCommand(props.name);
  const opener = {
    changes,
    disabled,
    unavailable: useCommandUnavailableReason(props.name),
    onClick: () => setAsked({ input: props.input, label, question }),
  };
  const close = () => {
    setAsked(null);
    clear();
  };
  const confirm = async (input: CommandInput<Name>) => {
    if (!(await send(input)).ok) return;
    close();
    props.onDone?.();
  };
  return (
    <>
      {icon === undefined ? (
        <Button tone={props.tone ?? 'plain'} {...opener}>
          {label}…
        </Button>
      ) : (
        <IconButton label={label} {...opener}>
          {icon}
        </IconButton>
      )}
      {asked !== null && (
        <ConfirmDialog
          title={asked.label}
          action={asked.label}
          changes={changes}
          disabled={state.kind === 'running'}
          onConfirm={() => void confirm(asked.input)}
          onCancel={close}
        >
          <div>{asked.question}</div>
          <CommandError state={state} />
        </ConfirmDialog>
      )}
    </>
  );
}

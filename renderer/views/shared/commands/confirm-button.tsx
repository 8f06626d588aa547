/** A button that sends a command which deletes something, after a confirmation. */
import { useState } from 'react';
import { type CommandInput, type CommandName, isWriteCommand } from '#api/commands.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { Dialog, DialogButtons } from '#renderer/ui/dialog.tsx';
import { CommandError } from './command-error.tsx';
import { useCommand } from './use-command.ts';

export function ConfirmButton<Name extends CommandName>(props: {
  readonly name: Name;
  readonly input: CommandInput<Name>;
  readonly label: string;
  readonly question: string;
  readonly tone?: 'quiet';
  readonly onDone?: () => void;
}) {
  const t = useTranslate();
  const { state, send, clear } = useCommand(props.name);
  const [isOpen, setOpen] = useState(false);
  const changes = isWriteCommand(props.name);
  const close = () => {
    setOpen(false);
    clear();
  };
  const confirm = async () => {
    if (!(await send(props.input)).ok) return;
    close();
    props.onDone?.();
  };
  return (
    <>
      <Button tone={props.tone ?? 'plain'} changes={changes} onClick={() => setOpen(true)}>
        {props.label}…
      </Button>
      <Dialog title={props.label} closeLabel={t('common.close')} open={isOpen} onClose={close}>
        <p>{props.question}</p>
        <CommandError state={state} className="mt-2" />
        <DialogButtons>
          <Button onClick={close}>{t('common.cancel')}</Button>
          <Button
            tone="danger"
            changes={changes}
            disabled={state.kind === 'running'}
            onClick={() => void confirm()}
          >
            {props.label}
          </Button>
        </DialogButtons>
      </Dialog>
    </>
  );
}

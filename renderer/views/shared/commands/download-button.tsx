/** A button that reads the content of a file from the server and saves it. A failure appears beside it. */
import { Download } from 'lucide-react';
import { useState } from 'react';
import type { Result } from '#base/result.ts';
import type { Failure } from '#renderer/store/failure.ts';
import { Button } from '#renderer/ui/button.tsx';
import { useOperations } from '../context/operations-context.tsx';
import { FailureText } from '../text/failure-text.tsx';
import type { CommandState } from './use-command.ts';

export function DownloadButton(props: {
  readonly label: string;
  readonly help: string;
  readonly read: () => Promise<Result<File, Failure>>;
  readonly disabled?: boolean;
}) {
  const { saveFile } = useOperations();
  const [state, setState] = useState<CommandState<never>>({ kind: 'idle' });
  async function download(): Promise<void> {
    setState({ kind: 'running' });
    const file = await props.read();
    setState(file.ok ? { kind: 'idle' } : { kind: 'failed', failure: file.error });
    if (file.ok) saveFile(file.value.name, file.value);
  }
  return (
    <div className="flex min-w-0 items-center gap-2">
      {state.kind === 'failed' && (
        <div role="alert" className="max-h-8 min-w-0 overflow-y-auto text-xs text-bad">
          <FailureText failure={state.failure} />
        </div>
      )}
      <Button
        tone="quiet"
        icon={<Download size="0.875rem" aria-hidden />}
        title={props.help}
        disabled={props.disabled === true || state.kind === 'running'}
        onClick={() => void download()}
      >
        {props.label}
      </Button>
    </div>
  );
}

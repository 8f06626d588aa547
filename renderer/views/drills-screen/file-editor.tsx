/** YAML editor for a custom drill, with live validation. */

import { useCallback, useEffect, useMemo, useState } from 'react';
import type { CommandOutput } from '#api/commands.ts';
import type { DrillProblem } from '#api/drills/drill-authoring.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { useSelect } from '#renderer/store/store-context.tsx';
import { CodeEditor } from '#renderer/ui/code-editor.tsx';
import { Message } from '#renderer/ui/message.tsx';
import { CommandError } from '../shared/commands/command-error.tsx';
import { useCommand } from '../shared/commands/use-command.ts';
import { useQuery } from '../shared/commands/use-query.ts';
import { useOperations } from '../shared/context/operations-context.tsx';
import { FailureText } from '../shared/text/failure-text.tsx';
import { useLocalText } from '../shared/text/use-local-text.ts';
import { useEditorPhrases } from '../znodes-screen/value/use-editor-phrases.ts';
import { FileProblems } from './file-problems.tsx';
import { FileToolbar } from './file-toolbar.tsx';

/** Debounce delay, because each validation is a server request. */
const validateDebounceMs = 300;

export function FileEditor({
  file,
  id,
  onFilesChanged,
}: {
  readonly file: string;
  /** That of the saved drill, if it is valid. */
  readonly id: string | null;
  readonly onFilesChanged: () => void;
}) {
  const t = useTranslate();
  const { query } = useQuery('drill.source', { file });
  const saved = query.last?.value;
  if (saved === undefined)
    return query.kind === 'failed' ? (
      <Message kind="failed" title={t('files.readFailed')} detail={<FailureText failure={query.failure} />} />
    ) : (
      <Message kind="waiting" title={t('drills.loading')} />
    );
  return <OpenFile file={file} id={id} saved={saved} onFilesChanged={onFilesChanged} />;
}

function OpenFile(props: {
  readonly file: string;
  readonly id: string | null;
  readonly saved: CommandOutput<'drill.source'>;
  readonly onFilesChanged: () => void;
}) {
  const { file, saved } = props;
  const t = useTranslate();
  const localText = useLocalText();
  const { dispatch, navigate, read } = useOperations();
  const draft = useSelect((state) => state.fileDrafts.get(file) ?? null);
  const text = draft?.text ?? saved.text;
  const problems = useProblems(file, text);
  const phrases = useEditorPhrases();
  const [cursor, setCursor] = useState<{ readonly line: number; readonly column: number } | null>(null);
  const save = useCommand('drill.save');
  const remove = useCommand('drill.delete');
  const marks = useMemo(
    () => (problems ?? []).map(({ line, reason }) => ({ line, text: localText(reason) })),
    [problems, localText],
  );

  /** Returns the id of a valid drill. */
  async function saveDraft(): Promise<string | null> {
    const written = await save.send({ file, text, replace: true, version: draft?.version ?? saved.version });
    if (!written.ok) return null;
    await read('drill.source', { file });
    dispatch({ kind: 'file.saved', file, text, version: written.value.version });
    props.onFilesChanged();
    return written.value.id;
  }

  async function openBriefing(): Promise<void> {
    const id = draft === null ? props.id : await saveDraft();
    if (id !== null) navigate({ screen: 'drills', drill: id, run: null });
  }

  function revert(): void {
    save.clear();
    dispatch({ kind: 'file.edited', file, text: null });
    void read('drill.source', { file });
  }

  async function deleteFile(): Promise<void> {
    if (!(await remove.send({ file })).ok) return;
    dispatch({ kind: 'file.edited', file, text: null });
    props.onFilesChanged();
    navigate({ screen: 'drills', part: 'files', file: null });
  }

  return (
    <div className="flex min-h-0 grow flex-col">
      <FileToolbar
        file={file}
        text={text}
        isEdited={draft !== null}
        isValid={problems?.length === 0}
        isSaving={save.state.kind === 'running'}
        onRevert={revert}
        onSave={() => void saveDraft()}
        onTry={() => void openBriefing()}
        onDelete={() => void deleteFile()}
      />
      <CommandError state={save.state} className="bg-bad-soft px-3 py-1.5" />
      <CommandError state={remove.state} className="bg-bad-soft px-3 py-1.5" />
      <CodeEditor
        label={t('files.editor', { file })}
        value={text}
        language="yaml"
        marks={marks}
        phrases={phrases}
        position={cursor}
        onChange={(value) =>
          dispatch({
            kind: 'file.edited',
            file,
            text: value === saved.text && save.state.kind !== 'running' ? null : value,
            version: saved.version,
          })
        }
        className="rounded-none border-0"
      />
      <FileProblems problems={problems} onJump={setCursor} />
    </div>
  );
}

/** Validates the text on the server. Returns null until the first result arrives. */
function useProblems(file: string, text: string): readonly DrillProblem[] | null {
  const { sendCommand } = useOperations();
  const [checked, setChecked] = useState<{
    readonly text: string;
    readonly problems: readonly DrillProblem[];
  } | null>(null);
  const check = useCallback(async () => {
    const response = await sendCommand('drill.check', { file, text });
    if (response.ok) setChecked({ text, problems: response.value });
  }, [sendCommand, file, text]);
  useEffect(() => {
    const timer = setTimeout(() => void check(), validateDebounceMs);
    return () => clearTimeout(timer);
  }, [check]);
  // Keep the previous result while typing so that the list does not flicker.
  return checked?.problems ?? null;
}

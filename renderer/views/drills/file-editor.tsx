/** YAML editor for a custom drill, with live validation. */
import { useCallback, useEffect, useMemo, useState } from 'react';
import type { DrillProblem } from '../../../cluster/api/drill-authoring.ts';
import { useTranslate } from '../../i18n/language-context.tsx';
import { useSelect } from '../../store/store-context.tsx';
import { CodeEditor } from '../../ui/code-editor.tsx';
import { Message } from '../../ui/message.tsx';
import { FailureText } from '../failure-text.tsx';
import { useOperations } from '../operations-context.tsx';
import { useCommand } from '../use-command.ts';
import { useLocalText } from '../use-local-text.ts';
import { useReading } from '../use-reading.ts';
import { useEditorPhrases } from '../znodes/value/use-editor-phrases.ts';
import { FileProblems } from './file-problems.tsx';
import { FileTools } from './file-tools.tsx';

/** Debounce delay, because each validation is a server request. */
const checkAfterMs = 300;

export function FileEditor({ file, onKept }: { readonly file: string; readonly onKept: () => void }) {
  const t = useTranslate();
  const { reading } = useReading('drill.source', { file });
  const kept = reading.last?.value.text ?? null;
  if (kept === null)
    return reading.kind === 'failed' ? (
      <Message kind="failed" title={t('files.readFailed')} detail={<FailureText failure={reading.failure} />} />
    ) : (
      <Message kind="waiting" title={t('drills.loading')} />
    );
  return <OpenFile file={file} kept={kept} onKept={onKept} />;
}

function OpenFile(props: { readonly file: string; readonly kept: string; readonly onKept: () => void }) {
  const { file, kept } = props;
  const t = useTranslate();
  const say = useLocalText();
  const { tell, go, read } = useOperations();
  const draft = useSelect((state) => state.drillDrafts.get(file) ?? null);
  const text = draft ?? kept;
  const problems = useProblems(file, text);
  const phrases = useEditorPhrases();
  const [place, setPlace] = useState<{ readonly line: number; readonly column: number } | null>(null);
  const save = useCommand('drill.save');
  const remove = useCommand('drill.delete');
  const marks = useMemo(
    () => (problems ?? []).map(({ line, reason }) => ({ line, text: say(reason) })),
    [problems, say],
  );

  async function keep(): Promise<boolean> {
    const done = await save.give({ file, text, replace: true });
    if (!done.ok) return false;
    await read('drill.source', { file });
    tell({ kind: 'drillFile.edited', file, text: null });
    props.onKept();
    return true;
  }

  async function tryIt(): Promise<void> {
    const id = /^id:\s*["']?([\w-]+)/m.exec(text)?.[1];
    if (id !== undefined && (draft === null || (await keep())))
      go({ screen: 'drills', drill: id, run: null });
  }

  async function discard(): Promise<void> {
    if (!(await remove.give({ file })).ok) return;
    tell({ kind: 'drillFile.edited', file, text: null });
    props.onKept();
    go({ screen: 'drills', part: 'files', file: null });
  }

  return (
    <div className="flex min-h-0 grow flex-col">
      <FileTools
        file={file}
        text={text}
        isEdited={draft !== null}
        isDrill={problems?.length === 0}
        onRevert={() => tell({ kind: 'drillFile.edited', file, text: null })}
        onSave={() => void keep()}
        onTry={() => void tryIt()}
        onDelete={() => void discard()}
      />
      {[save.state, remove.state].map(
        (state, at) =>
          state.kind === 'failed' && (
            <div key={at === 0 ? 'save' : 'delete'} role="alert" className="bg-bad-soft px-3 py-1.5 text-bad">
              <FailureText failure={state.failure} />
            </div>
          ),
      )}
      <CodeEditor
        label={t('files.editor', { file })}
        value={text}
        language="yaml"
        marks={marks}
        phrases={phrases}
        place={place}
        onChange={(value) => tell({ kind: 'drillFile.edited', file, text: value === kept ? null : value })}
        className="rounded-none border-0"
      />
      <FileProblems problems={problems} onGo={setPlace} />
    </div>
  );
}

/** Validates the text on the server. Returns null until the first result arrives. */
function useProblems(file: string, text: string): readonly DrillProblem[] | null {
  const { ask } = useOperations();
  const [checked, setChecked] = useState<{
    readonly text: string;
    readonly problems: readonly DrillProblem[];
  } | null>(null);
  const check = useCallback(async () => {
    const answer = await ask('drill.check', { file, text });
    if (answer.ok) setChecked({ text, problems: answer.value });
  }, [ask, file, text]);
  useEffect(() => {
    const timer = setTimeout(() => void check(), checkAfterMs);
    return () => clearTimeout(timer);
  }, [check]);
  // Keep the previous result while typing so that the list does not flicker.
  return checked?.problems ?? null;
}

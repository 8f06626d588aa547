/** Shows a server's text file, and edits it if the server permits that. */
import { useEffect, useState } from 'react';
import { lineDiff } from '#renderer/format/line-diff.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Banner } from '#renderer/ui/banner.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { CodeEditor } from '#renderer/ui/code-editor.tsx';
import { DiffView } from '#renderer/ui/diff-view.tsx';
import { Message } from '#renderer/ui/message.tsx';
import { CommandError } from '../../shared/commands/command-error.tsx';
import { useCommand } from '../../shared/commands/use-command.ts';
import { useQuery } from '../../shared/commands/use-query.ts';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { FailureText } from '../../shared/text/failure-text.tsx';
import { useEditorPhrases } from '../../znodes-screen/value/use-editor-phrases.ts';
import type { ListedFile } from './file-list.tsx';

interface FileProps {
  readonly member: number;
  readonly directory: string;
  readonly file: ListedFile;
  readonly isRunning: boolean;
  readonly onSaved: () => void;
}

export function FileEditor(props: FileProps) {
  return props.file.kind === 'missing' ? (
    <OpenFile {...props} savedText={null} />
  ) : (
    <ExistingFile {...props} />
  );
}

function ExistingFile(props: FileProps) {
  const t = useTranslate();
  const { path, modifiedAtMs } = props.file;
  const { query, refetch } = useQuery('serverFile.read', { member: props.member, path });
  // biome-ignore lint/correctness/useExhaustiveDependencies: reread when the file changes on disk.
  useEffect(() => {
    refetch();
  }, [modifiedAtMs]);
  if (query.kind === 'failed' && (query.last === null || !props.file.isEditable))
    return <Message kind="empty" title={path} detail={<FailureText failure={query.failure} />} />;
  if (query.last === null) return <Message kind="waiting" title={t('app.opening')} />;
  return <OpenFile {...props} savedText={query.last.value.text} />;
}

/** `savedText` is null if the file does not exist. */
function OpenFile({ savedText, ...props }: FileProps & { readonly savedText: string | null }) {
  const t = useTranslate();
  const { dispatch, read } = useOperations();
  const phrases = useEditorPhrases();
  const { member, isRunning } = props;
  const { path, isEditable } = props.file;
  const file = `${props.directory}/${path}`;
  const draft = useSelect((state) => state.fileDrafts.get(file)?.text ?? null);
  /** The content on disk when the draft was begun. */
  const [baseText, setBaseText] = useState(savedText);
  const write = useCommand('serverFile.write');

  function edit(text: string | null): void {
    if (draft === null) setBaseText(savedText);
    write.clear();
    dispatch({ kind: 'file.edited', file, text: text === (savedText ?? '') ? null : text });
  }

  async function save(text: string): Promise<void> {
    const written = await write.send({
      member,
      path,
      text,
      ...(savedText === null ? {} : { expected: savedText }),
    });
    await read('serverFile.read', { member, path });
    if (written.ok) dispatch({ kind: 'file.edited', file, text: null });
    props.onSaved();
  }

  return (
    <div className="flex min-w-0 flex-col gap-2">
      <div className="flex h-7 items-center gap-2">
        <h3 className="mr-auto truncate font-mono text-xs font-semibold">{path}</h3>
        {isEditable && (
          <>
            <Button disabled={draft === null} onClick={() => edit(null)}>
              {t('settingsScreen.discard')}
            </Button>
            <Button
              changes
              tone="primary"
              disabled={draft === null || write.state.kind === 'running'}
              unavailable={isRunning && path.endsWith('Epoch') ? t('serverFiles.stopFirst') : null}
              onClick={() => draft !== null && void save(draft)}
            >
              {t('serverFiles.save')}
            </Button>
          </>
        )}
      </div>
      <CommandError state={write.state} className="rounded-md bg-bad-soft px-3 py-1.5" />
      {write.state.kind === 'done' && <Banner tone="info">{t('serverFiles.saved')}</Banner>}
      {draft !== null && write.state.kind !== 'done' && baseText !== savedText && (
        <Banner tone="warn">{t('serverFiles.changedOnDisk')}</Banner>
      )}
      <CodeEditor
        label={t('serverFiles.content', { path })}
        value={draft ?? savedText ?? ''}
        language="text"
        phrases={phrases}
        {...(isEditable ? { onChange: edit } : {})}
        className={draft === null ? 'h-[27.75rem]' : 'h-80'}
      />
      {draft !== null && (
        <DiffView
          label={t('serverFiles.changes')}
          lines={lineDiff({ before: savedText ?? '', after: draft })}
        />
      )}
    </div>
  );
}

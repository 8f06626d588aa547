/** Custom drills page: file list and editor. */
import { FileUp, Plus } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import { drillFileName, drillLengthMax, type UserDrillFile } from '#api/drills/drill-authoring.ts';
import { readTextFile } from '#renderer/format/text-file.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { routeHash } from '#renderer/store/route.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { useBlocked } from '#renderer/ui/blocked.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { Message } from '#renderer/ui/message.tsx';
import { CommandError } from '../shared/commands/command-error.tsx';
import { useCommand } from '../shared/commands/use-command.ts';
import { useQuery } from '../shared/commands/use-query.ts';
import { useOperations } from '../shared/context/operations-context.tsx';
import { useLocalText } from '../shared/text/use-local-text.ts';
import { DrillsHeader } from './drills-header.tsx';
import { FileEditor } from './file-editor.tsx';
import { FileForm } from './file-form.tsx';

export function FilesPage({ file }: { readonly file: string | null }) {
  const t = useTranslate();
  const { navigate } = useOperations();
  const { query, refetch } = useQuery('drill.files', {});
  const { state, send, reject } = useCommand('drill.save');
  const isBlocked = useBlocked() !== null;
  const [isCreating, setCreating] = useState(false);
  const picker = useRef<HTMLInputElement>(null);
  const files = query.last?.value.files ?? [];

  /** Imported files are untrusted. They are validated like any drill and can affect only the drill ensemble. */
  async function importFiles(uploads: readonly File[]): Promise<void> {
    if (isBlocked) return;
    for (const upload of uploads) {
      const name =
        drillFileName.safeParse(upload.name).data ?? `${upload.name.replaceAll(/[^\w-]+/g, '-')}.yaml`;
      const text = await readTextFile(upload, 4 * drillLengthMax);
      if (!text.ok)
        return reject({ code: 'invalidInput', what: `Cannot import ${upload.name}: ${text.error}.` });
      const saved = await send({ file: name, text: text.value, replace: false });
      if (!saved.ok) return;
      refetch();
      navigate({ screen: 'drills', part: 'files', file: name });
    }
  }

  useDroppedFiles((dropped) => void importFiles(dropped));

  return (
    <div className="flex h-full flex-col">
      <DrillsHeader current="files" />
      <div className="flex min-h-0 grow">
        <nav
          aria-label={t('drills.files')}
          className="flex w-64 shrink-0 flex-col overflow-y-auto border-r border-line bg-surface"
        >
          <div className="flex gap-2 p-2.5">
            <Button
              changes
              tone="primary"
              icon={<Plus size="0.875rem" aria-hidden />}
              onClick={() => setCreating(true)}
            >
              {t('files.new')}
            </Button>
            <Button
              changes
              icon={<FileUp size="0.875rem" aria-hidden />}
              onClick={() => picker.current?.click()}
            >
              {t('files.import')}
            </Button>
            <input
              ref={picker}
              type="file"
              accept=".yaml,.yml"
              multiple
              hidden
              aria-label={t('files.import')}
              onChange={({ target }) => {
                void importFiles([...(target.files ?? [])]);
                target.value = '';
              }}
            />
          </div>
          <CommandError state={state} className="px-3 pb-2 text-xs" />
          <ul>
            {files.map((entry) => (
              <FileRow key={entry.file} file={entry} isOpen={entry.file === file} />
            ))}
          </ul>
          {files.length === 0 && <p className="px-3 text-xs text-ink-3">{t('files.drop')}</p>}
          {query.last !== null && (
            <p className="mt-auto px-3 py-2 text-2xs break-all text-ink-3">{query.last.value.folder}</p>
          )}
        </nav>
        <div className="flex min-w-0 grow flex-col">
          {isCreating ? (
            <FileForm
              existingFiles={files.map((entry) => entry.file)}
              onCreated={(created) => {
                setCreating(false);
                refetch();
                navigate({ screen: 'drills', part: 'files', file: created });
              }}
              onCancel={() => setCreating(false)}
            />
          ) : file === null ? (
            <Message kind="empty" title={t('files.choose')} detail={t('files.chooseDetail')}>
              <Button changes onClick={() => setCreating(true)}>
                {t('files.new')}
              </Button>
            </Message>
          ) : (
            <FileEditor key={file} file={file} onFilesChanged={refetch} />
          )}
        </div>
      </div>
    </div>
  );
}

function FileRow({ file, isOpen }: { readonly file: UserDrillFile; readonly isOpen: boolean }) {
  const t = useTranslate();
  const localText = useLocalText();
  const isEdited = useSelect((state) => state.fileDrafts.has(file.file));
  return (
    <li>
      <a
        href={routeHash({ screen: 'drills', part: 'files', file: file.file })}
        aria-current={isOpen ? 'page' : undefined}
        className={classNames('block px-3 py-1.5', isOpen ? 'bg-accent-soft' : 'hover:bg-hover')}
      >
        <span className="block truncate font-medium">
          {file.drill === null ? file.file : localText(file.drill.title)}
        </span>
        <span className="flex justify-between gap-2 text-xs text-ink-3">
          <span className="truncate">{file.file}</span>
          {isEdited ? (
            <span className="shrink-0 text-warn">{t('files.edited')}</span>
          ) : (
            file.problems > 0 && (
              <span className="shrink-0 text-bad">{t('files.problems', { count: file.problems })}</span>
            )
          )}
        </span>
      </a>
    </li>
  );
}

/** Handles files dropped anywhere in the window. */
function useDroppedFiles(onDrop: (files: readonly File[]) => void): void {
  const latest = useRef(onDrop);
  useEffect(() => {
    latest.current = onDrop;
  });
  useEffect(() => {
    const handleDragOver = (event: DragEvent) => event.preventDefault();
    const handleDrop = (event: DragEvent) => {
      event.preventDefault();
      latest.current([...(event.dataTransfer?.files ?? [])]);
    };
    addEventListener('dragover', handleDragOver);
    addEventListener('drop', handleDrop);
    return () => {
      removeEventListener('dragover', handleDragOver);
      removeEventListener('drop', handleDrop);
    };
  }, []);
}

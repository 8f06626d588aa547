/** Custom drills page: file list and editor. */
import { Plus } from 'lucide-react';
import { useState } from 'react';
import type { UserDrillFile } from '#api/drills/drill-authoring.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { routeHash } from '#renderer/store/route.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { Message } from '#renderer/ui/message.tsx';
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
  const [isCreating, setCreating] = useState(false);
  const files = query.last?.value.files ?? [];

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
          </div>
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
            <FileEditor
              key={file}
              file={file}
              id={files.find((entry) => entry.file === file)?.drill?.id ?? null}
              onFilesChanged={refetch}
            />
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

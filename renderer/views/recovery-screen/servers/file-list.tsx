/** The files of a server, with buttons that copy them, move them aside and back, or make them writable. */

import { Archive, ArchiveRestore, Copy, File, FileX, Folder, Link, LockOpen } from 'lucide-react';
import { useState } from 'react';
import { asideFolder, type ServerFile } from '#api/ensemble/server-files.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { IconButton } from '#renderer/ui/button.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { ConfirmButtons } from '#renderer/ui/confirmation.tsx';
import { Dialog } from '#renderer/ui/dialog.tsx';
import { ScrollRegion } from '#renderer/ui/scroll-region.tsx';
import { CommandError } from '../../shared/commands/command-error.tsx';
import { useCommand } from '../../shared/commands/use-command.ts';
import { useAge } from '../../shared/text/use-age.ts';
import { useFormats } from '../../shared/text/use-formats.ts';
import { CopyDialog } from './copy-dialog.tsx';

export type ListedFile = Omit<ServerFile, 'kind'> & { readonly kind: ServerFile['kind'] | 'missing' };

const icons = { file: File, folder: Folder, link: Link, missing: FileX } as const;

const moves = {
  aside: {
    command: 'serverFile.moveAside',
    icon: Archive,
    label: 'serverFiles.moveAside',
    labelOf: 'serverFiles.moveAsideOf',
    effect: 'serverFiles.moveAsideEffect',
  },
  back: {
    command: 'serverFile.moveBack',
    icon: ArchiveRestore,
    label: 'serverFiles.moveBack',
    labelOf: 'serverFiles.moveBackOf',
    effect: 'serverFiles.moveBackEffect',
  },
  writable: {
    command: 'serverFile.makeWritable',
    icon: LockOpen,
    label: 'serverFiles.makeWritable',
    labelOf: 'serverFiles.makeWritableOf',
    effect: 'serverFiles.makeWritableEffect',
  },
} as const;

/** A read-only entry is made writable first. Null for `aside` and its `TIME` folders, and for entries that cannot be moved. */
function moveOf({ path, kind, isReadOnly }: ListedFile): (typeof moves)[keyof typeof moves] | null {
  const [root, _time, original] = path.split('/');
  if (kind === 'missing' || kind === 'link') return null;
  if (isReadOnly === true) return moves.writable;
  if (root !== asideFolder) return moves.aside;
  return original === undefined ? null : moves.back;
}

export function FileList(props: {
  readonly member: number;
  readonly files: readonly ListedFile[];
  readonly openPath: string;
  readonly isRunning: boolean;
  readonly isCut: boolean;
  readonly onOpen: (path: string) => void;
  readonly onMoved: () => void;
}) {
  const t = useTranslate();
  const { bytes } = useFormats();
  const ageOf = useAge();
  const [copying, setCopying] = useState<string | null>(null);
  const [moving, setMoving] = useState<ListedFile | null>(null);
  return (
    <ScrollRegion
      label={t('serverFiles.files')}
      className="max-h-52 overflow-y-auto rounded-md border border-line @2xl:max-h-[30rem]"
    >
      <ul className="text-xs">
        {props.files.map((file) => {
          const move = moveOf(file);
          return (
            <li
              key={file.path}
              className={classNames(
                'flex min-h-7 items-center gap-2 pl-2 whitespace-nowrap',
                file.path === props.openPath ? 'bg-accent-soft' : 'hover:bg-hover',
              )}
            >
              <FileName file={file} isOpen={file.path === props.openPath} onOpen={props.onOpen} />
              <span className="text-ink-3">{file.kind === 'file' && bytes(file.sizeBytes)}</span>
              <span className="min-w-16 shrink-0 text-right text-ink-3">
                {file.kind === 'missing' ? t('recovery.directory.absent') : ageOf(file.modifiedAtMs)}
              </span>
              {move === null || file.path.startsWith(asideFolder) ? (
                <span className="-mr-2 w-7 shrink-0" />
              ) : (
                <IconButton
                  changes
                  className="-mr-2"
                  label={t('serverFiles.copyOf', { path: file.path })}
                  onClick={() => setCopying(file.path)}
                >
                  <Copy size="0.875rem" aria-hidden />
                </IconButton>
              )}
              {move === null ? (
                <span className="w-7 shrink-0" />
              ) : (
                <IconButton
                  changes
                  label={t(move.labelOf, { path: file.path })}
                  unavailable={props.isRunning ? t('serverFiles.stopFirst') : null}
                  onClick={() => setMoving(file)}
                >
                  <move.icon size="0.875rem" aria-hidden />
                </IconButton>
              )}
            </li>
          );
        })}
      </ul>
      {props.isCut && <p className="p-2 text-xs text-warn">{t('serverFiles.truncated')}</p>}
      {copying !== null && (
        <CopyDialog
          member={props.member}
          path={copying}
          onCopied={props.onMoved}
          onClose={() => setCopying(null)}
        />
      )}
      {moving !== null && (
        <ConfirmMove
          member={props.member}
          file={moving}
          onMoved={props.onMoved}
          onClose={() => setMoving(null)}
        />
      )}
    </ScrollRegion>
  );
}

function FileName(props: {
  readonly file: ListedFile;
  readonly isOpen: boolean;
  readonly onOpen: (path: string) => void;
}) {
  const { path, kind, isEditable } = props.file;
  const names = kind === 'missing' ? [path] : path.split('/');
  const Icon = icons[kind];
  const style = { paddingLeft: `${(names.length - 1) * 0.875}rem` };
  const className = 'flex min-h-7 min-w-0 grow items-center gap-1.5 font-mono -outline-offset-2';
  const content = (
    <>
      <Icon size="0.875rem" className="shrink-0 text-ink-3" aria-hidden />
      {/* The name of a log or snapshot ends with its zxid, so it wraps instead of being shortened. */}
      <span className={classNames('text-left break-all whitespace-normal', isEditable && 'font-semibold')}>
        {names.at(-1)}
      </span>
    </>
  );
  if (kind === 'folder' || kind === 'link')
    return (
      <span style={style} className={className} title={path}>
        {content}
      </span>
    );
  return (
    <button
      type="button"
      aria-label={path}
      aria-pressed={props.isOpen}
      onClick={() => props.onOpen(path)}
      style={style}
      className={className}
      title={path}
    >
      {content}
    </button>
  );
}

function ConfirmMove(props: {
  readonly member: number;
  readonly file: ListedFile;
  readonly onMoved: () => void;
  readonly onClose: () => void;
}) {
  const t = useTranslate();
  const { member, file, onClose } = props;
  const move = moveOf(file) ?? moves.aside;
  const { state, send } = useCommand(move.command);
  async function confirm(): Promise<void> {
    if (!(await send({ member, path: file.path })).ok) return;
    props.onMoved();
    onClose();
  }
  return (
    <Dialog
      title={t(move.labelOf, { path: file.path })}
      closeLabel={t('common.close')}
      open
      onClose={onClose}
    >
      <p className="text-ink-2">{t(move.effect, { member })}</p>
      <CommandError state={state} className="mt-3" />
      <ConfirmButtons
        action={t(move.label)}
        disabled={state.kind === 'running'}
        onConfirm={() => void confirm()}
        onCancel={onClose}
      />
    </Dialog>
  );
}

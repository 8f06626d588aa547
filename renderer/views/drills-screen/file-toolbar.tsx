/** Toolbar of the drill file editor. */

import { Download, Play, Save, Trash2, Undo2 } from 'lucide-react';
import { useState } from 'react';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Button, IconButton } from '#renderer/ui/button.tsx';
import { ConfirmDialog } from '#renderer/ui/confirmation.tsx';
import { useOperations } from '../shared/context/operations-context.tsx';

interface FileToolbarProps {
  readonly file: string;
  readonly text: string;
  readonly isEdited: boolean;
  readonly isValid: boolean;
  readonly isSaving: boolean;
  readonly onRevert: () => void;
  readonly onSave: () => void;
  readonly onTry: () => void;
  readonly onDelete: () => void;
}

export function FileToolbar(props: FileToolbarProps) {
  const t = useTranslate();
  const [isDeleting, setIsDeleting] = useState(false);
  return (
    <div
      role="toolbar"
      aria-label={props.file}
      className="flex shrink-0 flex-wrap items-center gap-2 border-b border-line bg-surface px-3 py-1.5"
    >
      <h2 className="mr-auto truncate font-mono text-xs">{props.file}</h2>
      <FileActions {...props} onRequestDelete={() => setIsDeleting(true)} />
      {isDeleting && (
        <ConfirmDialog
          title={t('files.delete')}
          action={t('files.delete')}
          onConfirm={() => {
            setIsDeleting(false);
            props.onDelete();
          }}
          onCancel={() => setIsDeleting(false)}
        >
          {t('files.confirmDelete', { file: props.file })}
        </ConfirmDialog>
      )}
    </div>
  );
}

function FileActions(props: FileToolbarProps & { readonly onRequestDelete: () => void }) {
  const t = useTranslate();
  const { saveFile } = useOperations();
  const { file, text, isEdited, isValid, isSaving } = props;
  return (
    <>
      <IconButton changes label={t('files.delete')} onClick={props.onRequestDelete}>
        <Trash2 size="1rem" aria-hidden />
      </IconButton>
      <IconButton
        label={t('files.download')}
        onClick={() => saveFile(file, new Blob([text], { type: 'application/yaml' }))}
      >
        <Download size="1rem" aria-hidden />
      </IconButton>
      <IconButton label={t('files.revert')} disabled={!isEdited} onClick={props.onRevert}>
        <Undo2 size="1rem" aria-hidden />
      </IconButton>
      <Button
        changes
        icon={<Save size="0.875rem" aria-hidden />}
        disabled={!isEdited || isSaving}
        onClick={props.onSave}
      >
        {t('files.save')}
      </Button>
      <Button
        changes
        tone="primary"
        icon={<Play size="0.875rem" aria-hidden />}
        disabled={!isValid || isSaving}
        onClick={props.onTry}
      >
        {t('files.try')}
      </Button>
    </>
  );
}

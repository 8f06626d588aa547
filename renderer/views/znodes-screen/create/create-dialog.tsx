/** Dialog for creating a znode with its type, data and ACL. */
import { useState } from 'react';
import { parentPath } from '#base/path.ts';
import type { NewZnode } from '#renderer/bridge/operations.ts';
import { type Content, contentBytes, detectContent } from '#renderer/format/value-content.ts';
import { guessLanguage } from '#renderer/format/value-language.ts';
import { childPath } from '#renderer/format/znode-path.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { LabelKey } from '#renderer/i18n/translate.ts';
import { Button } from '#renderer/ui/button.tsx';
import { CodeEditor } from '#renderer/ui/code-editor.tsx';
import { Dialog, DialogButtons } from '#renderer/ui/dialog.tsx';
import { Field, TextInput } from '#renderer/ui/field.tsx';
import { HexEditor } from '#renderer/ui/hex-editor.tsx';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { ServerText } from '../../shared/text/server-text.tsx';
import { type AclRow, aclToRows, rowProblem, rowsToAcl } from '../acl/acl-draft.ts';
import { UploadButton } from '../value/upload-button.tsx';
import { useEditorPhrases } from '../value/use-editor-phrases.ts';
import { useHexLabels } from '../value/use-hex-labels.ts';
import { AclFields, useProposedAcl } from './acl-fields.tsx';
import type { NameProblem } from './create-plan.ts';
import {
  type CreateForm,
  intermediateParents,
  nameProblem,
  targetPath,
  toCreateMode,
} from './create-plan.ts';
import { KindFields } from './kind-fields.tsx';

const problems = {
  missing: 'create.nameHelp',
  slashes: 'create.slash',
  reserved: 'create.reserved',
} as const satisfies Record<NameProblem, LabelKey>;

const noContent = { kind: 'text', text: '', lineEnd: 'lf' } as const;

export function CreateDialog(props: {
  readonly parent: string;
  readonly name: string;
  /** A deleted znode. It has no `acl` if that is unknown, and no `version` if that cannot be restored. */
  readonly former?: Pick<NewZnode, 'path' | 'acl' | 'version' | 'compression'> & {
    readonly content: Content;
    onCreated(): void;
  };
  readonly onClose: () => void;
}) {
  const t = useTranslate();
  const { createZnode, navigate, dispatch } = useOperations();
  const { parent, former, onClose } = props;
  const [form, setForm] = useState<CreateForm>({
    parent,
    name: props.name,
    kind: 'persistent',
    isSequential: false,
    ttl: '10',
    unit: 'min',
  });
  const [content, setContent] = useState<Content>(former?.content ?? noContent);
  const [acl, setAcl] = useState<readonly AclRow[] | null>(former?.acl ? aclToRows(former.acl) : null);
  const [creating, setCreating] = useState(false);
  const mode = toCreateMode(form);
  const proposed = useProposedAcl(nameProblem(form) === null ? parentPath(targetPath(form)) : parent);
  const isAclReady = acl === null ? !proposed?.refusal : acl.every((row) => rowProblem(row) === null);
  const isReady = nameProblem(form) === null && mode !== null && isAclReady && !creating;

  async function create(): Promise<void> {
    if (mode === null) return;
    setCreating(true);
    const created = await createZnode({
      path: targetPath(form),
      data: contentBytes(content),
      mode,
      acl: acl === null ? (proposed?.acl ?? undefined) : await rowsToAcl(acl),
      compression: former?.compression ?? null,
      version: targetPath(form) === former?.path ? former.version : undefined,
      createsParents: former !== undefined || intermediateParents(form).length > 0,
    });
    setCreating(false);
    if (created === null) return;
    for (const ancestor of [parent, ...intermediateParents(form), parentPath(created)])
      dispatch({ kind: 'directory.expanded', path: ancestor });
    navigate({ screen: 'znodes', path: created });
    former?.onCreated();
    onClose();
  }

  return (
    <Dialog title={t('create.title')} closeLabel={t('common.close')} open size="wide" onClose={onClose}>
      <form
        className="flex flex-col gap-3"
        onSubmit={(event) => {
          event.preventDefault();
          if (isReady) void create();
        }}
      >
        {former && !former.acl && <p className="text-warn">{t('create.formerAclUnknown')}</p>}
        {former && !former.version && <p className="text-warn">{t('create.formerVersionLost')}</p>}
        <NameField form={form} onChange={(name) => setForm({ ...form, name })} />
        <KindFields form={form} onChange={(change) => setForm({ ...form, ...change })} />
        <DataFields content={content} onChange={setContent} />
        <AclFields proposed={proposed} rows={acl} onChange={setAcl} />
        <DialogButtons>
          {acl === null && proposed?.refusal && (
            <p role="alert" className="w-full break-words text-bad">
              <ServerText text={proposed.refusal.what} /> {t('create.needsCustomAcl')}
            </p>
          )}
          <Button onClick={onClose}>{t('common.cancel')}</Button>
          <Button changes type="submit" tone="primary" disabled={!isReady}>
            {creating ? t('create.creating') : t('create.submit')}
          </Button>
        </DialogButtons>
      </form>
    </Dialog>
  );
}

function DataFields(props: { readonly content: Content; readonly onChange: (content: Content) => void }) {
  const t = useTranslate();
  const phrases = useEditorPhrases();
  const hexLabels = useHexLabels();
  const { content, onChange } = props;
  return (
    <div className="flex flex-col gap-1">
      <div className="flex items-center justify-between text-xs font-medium text-ink-2">
        {t('value.data')}
        <UploadButton onBytes={(bytes) => onChange(detectContent(bytes))} />
      </div>
      <div className="flex h-36 flex-col">
        {content.kind === 'text' ? (
          <CodeEditor
            label={t('create.data')}
            value={content.text}
            language={guessLanguage(content.text)}
            onChange={(text) => onChange({ ...content, text })}
            phrases={phrases}
          />
        ) : (
          <HexEditor
            label={t('edit.hex')}
            bytes={content.bytes}
            labels={hexLabels}
            onChange={(bytes) => onChange({ kind: 'bytes', bytes })}
          />
        )}
      </div>
    </div>
  );
}

/** Name field of the create dialog, with a preview of the full path. */
function NameField(props: { readonly form: CreateForm; readonly onChange: (name: string) => void }) {
  const t = useTranslate();
  const { form } = props;
  const problem = nameProblem(form);
  const parents = intermediateParents(form);
  const isInvalid = problem !== null && problem !== 'missing';
  return (
    <div className="flex flex-col gap-1">
      <Field
        label={t('create.name')}
        help={problem === 'missing' ? t('create.nameHelp') : ''}
        error={isInvalid ? t(problems[problem]) : null}
        control={(ids) => (
          <TextInput
            {...ids}
            autoFocus
            aria-invalid={isInvalid}
            value={form.name}
            onChange={({ target }) => props.onChange(target.value)}
            className="font-mono"
          />
        )}
      />
      <p className="text-xs text-ink-2">
        {t('create.fullPath')}{' '}
        <span className="font-mono break-all text-ink">
          {form.name === '' ? childPath(form.parent, '…') : targetPath(form)}
          {form.isSequential && <span className="text-accent">0000000042</span>}
        </span>
      </p>
      {form.isSequential && <p className="text-xs text-ink-3">{t('create.nameSequential')}</p>}
      {problem === null && parents.length > 0 && (
        <p className="text-xs text-ink-3">
          {t('create.parents')} <span className="font-mono break-all">{parents.join(' ')}</span>
        </p>
      )}
    </div>
  );
}

/** Form that writes an ACL with a version check, or recursively after a preview. */

import { useState } from 'react';
import type { ZnodeAcl, ZnodeValue } from '#api/tree/znode.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Banner } from '#renderer/ui/banner.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { Checkbox } from '#renderer/ui/checkbox.tsx';
import { CommandError } from '../../shared/commands/command-error.tsx';
import { useCommand } from '../../shared/commands/use-command.ts';
import { useQuery } from '../../shared/commands/use-query.ts';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { aclToRows, previewAcl, rowProblem, rowsToAcl } from './acl-draft.ts';
import { AclEditor } from './acl-editor.tsx';
import { AclWarnings } from './acl-warnings.tsx';
import { RecursiveAcl } from './recursive-acl.tsx';

export function AclForm(props: {
  readonly value: ZnodeValue;
  readonly acl: readonly ZnodeAcl[];
  /** The ACL version that the edit is based on. */
  readonly aversion: number;
  readonly currentAversion: number;
  readonly onRebase: () => void;
  readonly onDone: () => void;
}) {
  const t = useTranslate();
  const { aversion, currentAversion, onDone } = props;
  const { path, stat } = props.value;
  const [rows, setRows] = useState(() => aclToRows(props.acl));
  const [isRecursive, setRecursive] = useState(false);
  const [recursiveAcl, setRecursiveAcl] = useState<readonly ZnodeAcl[] | null>(null);
  const { query } = useQuery('identity.read', {});
  const { showAclWarnings } = useOperations();
  const set = useCommand('znode.setAcl');
  const isReady: boolean = rows.every((row) => rowProblem(row) === null) && set.state.kind !== 'running';

  const write = async () => {
    const acl = await rowsToAcl(rows);
    if (isRecursive) return setRecursiveAcl(acl);
    const written = await set.send({ path, acl, version: aversion });
    if (!written.ok) return;
    if (written.value.warnings) showAclWarnings(path, written.value.warnings);
    onDone();
  };

  if (recursiveAcl !== null)
    return (
      <RecursiveAcl path={path} acl={recursiveAcl} onBack={() => setRecursiveAcl(null)} onDone={onDone} />
    );
  return (
    <form
      className="flex flex-col gap-3"
      onSubmit={(event) => {
        event.preventDefault();
        if (isReady) void write();
      }}
    >
      {currentAversion !== aversion && (
        <Banner tone="warn" action={<Button onClick={props.onRebase}>{t('acl.overwrite')}</Button>}>
          {t('acl.changed', { version: currentAversion })}
        </Banner>
      )}
      <AclEditor rows={rows} onChange={setRows} />
      <AclWarnings acl={previewAcl(rows)} identities={query.last?.value.identities ?? []} />
      {stat.numChildren > 0 && (
        <Checkbox label={t('acl.recursive')} checked={isRecursive} onChange={setRecursive} />
      )}
      <CommandError state={set.state} className="rounded-md bg-bad-soft px-3 py-2" />
      <div className="flex flex-wrap justify-end gap-2">
        <Button onClick={onDone}>{t('common.cancel')}</Button>
        <Button changes type="submit" tone="primary" disabled={!isReady}>
          {isRecursive ? t('acl.preview') : t('acl.commit', { version: aversion })}
        </Button>
      </div>
    </form>
  );
}

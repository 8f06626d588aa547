/** Previews a recursive ACL change, and shows the result of one. */

import { useEffect, useState } from 'react';
import type { AclChange, AclOutcome } from '#api/tree/tree-operations.ts';
import type { UndoRule } from '#api/tree/write-impact.ts';
import { escapeControls } from '#base/command-text.ts';
import type { Result } from '#base/result.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { Failure } from '#renderer/store/failure.ts';
import { Button } from '#renderer/ui/button.tsx';
import { Message } from '#renderer/ui/message.tsx';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { FailureText } from '../../shared/text/failure-text.tsx';
import { TreeWarnings } from '../../shared/text/tree-warnings.tsx';
import { useUndoChoice, WriteLosses } from '../bulk/write-summary.tsx';
import { RateLimit, ReadProgress } from '../remote/read-progress.tsx';
import { ProblemList, UnreadableList } from '../remote/unreadable-list.tsx';
import { useIsRemote } from '../remote/use-is-remote.ts';
import { useTreeRead } from '../remote/use-tree-read.ts';

const pathsShownMax = 10;
const failureReasons = {
  noAuth: 'remoteTree.noAdmin',
  badVersion: 'bulk.left.changed',
  newChildren: 'remoteTree.newChildren',
} as const;

export function RecursiveAcl(props: {
  readonly path: string;
  readonly acl: Readonly<AclChange['acl']>;
  readonly onBack: () => void;
  readonly onDone: () => void;
}) {
  const t = useTranslate();
  const { path, acl } = props;
  const isRemote = useIsRemote();
  const { startTreeJob } = useOperations();
  const { read, view } = useTreeRead('acl');
  const [plan, setPlan] = useState<Result<AclOutcome, Failure> | null>(null);
  useEffect(() => {
    let isCurrent = true;
    void read({ kind: 'planAcl', path, acl: [...acl] }).then((result) => isCurrent && setPlan(result));
    return () => {
      isCurrent = false;
    };
  }, [read, path, acl]);
  const back = <Button onClick={props.onBack}>{t('edit.back')}</Button>;
  if (plan === null)
    return (
      <div className="flex flex-col gap-2">
        <ReadProgress view={view} />
        <div className="flex items-center justify-between gap-2">
          {isRemote && <RateLimit />}
          {back}
        </div>
      </div>
    );
  if (!plan.ok)
    return (
      <Message kind="failed" title={t('acl.countFailed')} detail={<FailureText failure={plan.error} />}>
        {back}
      </Message>
    );
  const apply = (rule: { readonly undo?: UndoRule }) => {
    void startTreeJob({ kind: 'acl', path, acl: [...acl], ...rule });
    props.onDone();
  };
  return <AclPreview plan={plan.value} onBack={props.onBack} onApply={apply} />;
}

function AclPreview(props: {
  readonly plan: AclOutcome;
  readonly onBack: () => void;
  readonly onApply: (rule: { readonly undo?: UndoRule }) => void;
}) {
  const t = useTranslate();
  const { paths, changed, unchanged, unreadable, warnings, impact } = props.plan;
  const undo = useUndoChoice(impact);
  const rest = changed - pathsShownMax;
  return (
    <section aria-label={t('acl.preview')} className="flex flex-col gap-2">
      <p className="font-medium">{t('acl.wouldChange', { count: changed })}</p>
      <p className="text-xs text-ink-2">{t('acl.unchanged', { count: unchanged })}</p>
      <ul className="rounded-md bg-sunken px-3 py-2 font-mono text-xs break-all empty:hidden">
        {paths.slice(0, pathsShownMax).map((changedPath) => (
          <li key={changedPath}>{escapeControls(changedPath)}</li>
        ))}
        {rest > 0 && <li className="font-sans text-ink-3">{t('delete.andMore', { count: rest })}</li>}
      </ul>
      <UnreadableList unreadable={unreadable} />
      <TreeWarnings warnings={warnings} />
      <p className="text-xs text-ink-3">{t('remoteTree.aclHelp')}</p>
      {changed > 0 && undo.field}
      <div className="flex flex-wrap justify-end gap-2">
        <WriteLosses impact={impact} />
        <Button onClick={props.onBack}>{t('edit.back')}</Button>
        <Button
          changes
          tone={impact?.opened ? 'danger' : 'primary'}
          disabled={changed === 0}
          onClick={() => props.onApply(undo.rule)}
        >
          {t('acl.writeAll', { count: changed })}
        </Button>
      </div>
    </section>
  );
}

export function AclResult({ outcome }: { readonly outcome: AclOutcome }) {
  const t = useTranslate();
  const { changed, failed, failedListed, unreadable, warnings } = outcome;
  return (
    <>
      <p>{t('remoteTree.aclChanged', { count: changed })}</p>
      <ProblemList
        title={t('remoteTree.aclFailed', { count: failed })}
        count={failed}
        listed={failedListed.map(({ path, why }) => ({ path, reason: t(failureReasons[why]) }))}
      />
      <UnreadableList unreadable={unreadable} />
      <TreeWarnings warnings={warnings} />
    </>
  );
}

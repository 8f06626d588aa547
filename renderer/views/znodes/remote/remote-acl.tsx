/** Previews a recursive ACL change on a remote ensemble, and shows the result of one. */
import { useEffect, useState } from 'react';
import type { AclChange, AclOutcome } from '../../../../cluster/api/tree-operations.ts';
import type { Result } from '../../../../cluster/base/result.ts';
import { useTranslate } from '../../../i18n/language-context.tsx';
import type { Failure } from '../../../store/failure.ts';
import { Button } from '../../../ui/button.tsx';
import { Message } from '../../../ui/message.tsx';
import { FailureText } from '../../failure-text.tsx';
import { useOperations } from '../../operations-context.tsx';
import { AclPreview } from '../acl/recursive-acl.tsx';
import { RateLimit, ReadProgress } from './read-progress.tsx';
import { ProblemList, UnreadableList } from './unreadable-list.tsx';
import { useTreeRead } from './use-tree-read.ts';

const failureReasons = { noAuth: 'remoteTree.noAdmin', badVersion: 'bulk.left.changed' } as const;

export function RemoteAcl(props: {
  readonly path: string;
  readonly acl: Readonly<AclChange['acl']>;
  readonly onBack: () => void;
  readonly onDone: () => void;
}) {
  const t = useTranslate();
  const { path, acl } = props;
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
          <RateLimit />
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
  const apply = () => {
    void startTreeJob({ kind: 'acl', path, acl: [...acl] });
    props.onDone();
  };
  return (
    <AclPreview {...plan.value} help={t('remoteTree.aclHelp')} onBack={props.onBack} onApply={apply}>
      <UnreadableList unreadable={plan.value.unreadable} />
    </AclPreview>
  );
}

export function AclResult({ outcome }: { readonly outcome: AclOutcome }) {
  const t = useTranslate();
  const { changed, failed, failedListed, unreadable } = outcome;
  return (
    <>
      <p>{t('remoteTree.aclChanged', { count: changed })}</p>
      <ProblemList
        title={t('remoteTree.aclFailed', { count: failed })}
        count={failed}
        listed={failedListed.map(({ path, why }) => ({ path, reason: t(failureReasons[why]) }))}
      />
      <UnreadableList unreadable={unreadable} />
    </>
  );
}

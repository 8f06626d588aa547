/** ACL tab: shows and edits the ACL of a znode. */
import { Pencil } from 'lucide-react';
import { useState } from 'react';
import { permissionBits, permissionNames } from '#api/tree/acl.ts';
import type { ZnodeAcl, ZnodeValue } from '#api/tree/znode.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { Message } from '#renderer/ui/message.tsx';
import { Tag } from '#renderer/ui/tag.tsx';
import { useCan } from '../../shared/capabilities/use-can.ts';
import { useQuery } from '../../shared/commands/use-query.ts';
import { FailureText } from '../../shared/text/failure-text.tsx';
import { AccessDenied } from './access-denied.tsx';
import { permissionLabels } from './acl-editor.tsx';
import { AclForm } from './acl-form.tsx';
import { IdentityPanel } from './identity-panel.tsx';

/** ACL changes trigger no watch, so the ACL is polled. */
export const aclPollMs = 5_000;

export function AclPanel({ value }: { readonly value: ZnodeValue }) {
  const t = useTranslate();
  const hasSession = useCan('client');
  const { path } = value;
  const { query, refetch } = useQuery('znode.acl', { path }, { everyMs: aclPollMs });
  const [edited, setEdited] = useState<{
    readonly acl: readonly ZnodeAcl[];
    readonly aversion: number;
  } | null>(null);
  const { last } = query;
  const failure = query.kind === 'failed' ? query.failure : null;
  if (failure?.code === 'noAuth')
    return (
      <div className="overflow-y-auto p-3">
        <AccessDenied path={path} permission="read" onChange={refetch} />
      </div>
    );
  if (last === null)
    return failure === null ? (
      <Message kind="waiting" title={t('znode.aclReading')} />
    ) : (
      <Message kind="failed" title={t('znode.aclFailed')} detail={<FailureText failure={failure} />} />
    );
  const { acl, stat } = last.value;
  return (
    <div className="flex min-h-0 grow flex-col gap-3 overflow-y-auto p-3">
      {failure !== null && (
        <p role="status" className="text-xs text-warn">
          {t('acl.stale')}
        </p>
      )}
      {edited === null ? (
        <>
          <AclTable acl={acl} />
          <Button
            changes
            className="self-start"
            icon={<Pencil size="0.875rem" aria-hidden />}
            onClick={() => setEdited({ acl, aversion: stat.aversion })}
          >
            {t('acl.edit')}
          </Button>
        </>
      ) : (
        <AclForm
          value={value}
          acl={edited.acl}
          aversion={edited.aversion}
          currentAversion={stat.aversion}
          onRebase={() => setEdited({ acl: edited.acl, aversion: stat.aversion })}
          onDone={() => {
            setEdited(null);
            refetch();
          }}
        />
      )}
      {hasSession && <IdentityPanel onChange={refetch} />}
    </div>
  );
}

export function AclTable({ acl }: { readonly acl: readonly ZnodeAcl[] }) {
  const t = useTranslate();
  return (
    <table className="w-full">
      <thead className="text-left text-xs text-ink-3">
        <tr className="border-b border-line">
          <th className="pb-1 font-normal">{t('znode.identity')}</th>
          <th className="pb-1 font-normal">{t('znode.permissions')}</th>
        </tr>
      </thead>
      <tbody>
        {acl.map(({ scheme, id, permissions }, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: entries can be identical, as masked digests are.
          <tr key={index} className="border-b border-line align-top">
            <td className="py-1.5 pr-3 font-mono text-xs break-all">{`${scheme}:${id}`}</td>
            <td className="py-1.5">
              <span className="flex flex-wrap gap-1">
                {permissionNames
                  .filter((name) => (permissions & permissionBits[name]) !== 0)
                  .map((name) => (
                    <Tag key={name} tone="idle">
                      {t(permissionLabels[name])}
                    </Tag>
                  ))}
              </span>
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

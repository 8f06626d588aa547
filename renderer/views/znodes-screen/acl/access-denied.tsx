/** Explains a NoAuth error: the missing permission and who has it, with a login form. */

import type { Permission } from '#api/tree/acl.ts';
import { grantedTo } from '#renderer/format/acl.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { useQuery } from '../../shared/commands/use-query.ts';
import { permissionLabels } from './acl-editor.tsx';
import { IdentityPanel } from './identity-panel.tsx';

export function AccessDenied(props: {
  readonly path: string;
  readonly permission: Permission;
  readonly onChange: () => void;
}) {
  const t = useTranslate();
  const { path, permission } = props;
  const { query } = useQuery('znode.acls', { paths: [path] });
  const acl = query.last?.value[0] ?? null;
  const holders = acl === null ? [] : grantedTo(acl, permission);
  return (
    <div className="flex w-full max-w-xl flex-col gap-2 text-left">
      <p>{t('noAuth.missing', { permission: t(permissionLabels[permission]), path })}</p>
      {acl !== null && (
        <p>
          {holders.length === 0 ? (
            t('noAuth.nobody')
          ) : (
            <>
              {t('noAuth.holders')}{' '}
              <span className="font-mono text-xs break-all">
                {holders.map(({ scheme, id }) => `${scheme}:${id.replace(/:x$/, '')}`).join(', ')}
              </span>
            </>
          )}
        </p>
      )}
      <IdentityPanel onChange={props.onChange} />
    </div>
  );
}

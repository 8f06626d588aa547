/** Warns if an ACL would lock out the console or leave no identity with admin permission. */

import { grants, type KnownIdentity, permissionNames } from '#api/tree/acl.ts';
import type { ZnodeAcl } from '#api/tree/znode.ts';
import { grantedTo } from '#renderer/format/acl.ts';
import { useLanguageTag, useTranslate } from '#renderer/i18n/language-context.tsx';
import { permissionLabels } from './acl-editor.tsx';

export function AclWarnings(props: {
  readonly acl: readonly ZnodeAcl[];
  readonly identities: readonly KnownIdentity[];
}) {
  const t = useTranslate();
  const tag = useLanguageTag();
  const { acl, identities } = props;
  const lost = permissionNames.filter((name) => !grants(acl, name, identities));
  const hasNoAdmin = grantedTo(acl, 'admin').length === 0;
  const hasNoIdentity = acl.some(({ scheme }) => scheme === 'auth') && identities.every(isAddress);
  const lostLabels = new Intl.ListFormat(tag).format(lost.map((name) => t(permissionLabels[name])));
  return (
    <div role="status" className="flex flex-col gap-1 text-xs">
      {lost.length === 0 && !hasNoIdentity && <p className="text-ink-3">{t('acl.keepsAll')}</p>}
      {hasNoIdentity && <p className="text-bad">{t('acl.authNeedsLogin')}</p>}
      {lost.length > 0 && !hasNoIdentity && (
        <p className="text-warn">
          {lost.includes('read') ? t('acl.losesRead') : t('acl.loses', { permissions: lostLabels })}
        </p>
      )}
      {hasNoAdmin && <p className="text-warn">{t('acl.noAdmin')}</p>}
    </div>
  );
}

function isAddress({ scheme }: KnownIdentity): boolean {
  return scheme === 'ip';
}

/** The label of a member's tab, which shows whether the member is down. */

import type { MemberView } from '#api/ensemble/ensemble.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';

export function MemberTabLabel({ member: { id, process } }: { readonly member: MemberView }) {
  const t = useTranslate();
  return (
    <>
      {t('common.member', { id })}
      {!('pid' in process) && <span className="text-xs text-bad"> {t('process.down')}</span>}
    </>
  );
}

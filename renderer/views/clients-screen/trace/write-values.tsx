/** The value of a znode before and after a write, read from the log. */
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { momentBefore } from '#renderer/store/past-route.ts';
import { MomentLinks } from '../../shared/moments/moment-links.tsx';
import { MomentDiff } from '../../znodes-screen/past/moment-diff.tsx';

export function WriteValues({ path, zxid }: { readonly path: string; readonly zxid: string }) {
  const t = useTranslate();
  return (
    <>
      <MomentLinks path={path} zxid={zxid} />
      <MomentDiff
        path={path}
        before={{ at: momentBefore(zxid), label: t('trace.before') }}
        after={{ at: zxid, label: t('trace.after') }}
      />
    </>
  );
}

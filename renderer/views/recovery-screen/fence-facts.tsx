/** Lists the members that a recovery will stop, and any removed member that is still running. */
import { useTranslate } from '#renderer/i18n/language-context.tsx';

export function FenceFacts(props: { readonly running: readonly number[]; readonly stray: number | null }) {
  const t = useTranslate();
  const { running, stray } = props;
  return (
    <ul className="flex list-disc flex-col gap-1 pl-4">
      <li>
        {running.length === 0
          ? t('recovery.fence.noneRunning')
          : t('recovery.fence.stopped', { members: running.join(', ') })}
      </li>
      <li>{t('recovery.fence.rejected')}</li>
      {stray !== null && <li className="text-bad">{t('recovery.fence.stray', { member: stray })}</li>}
    </ul>
  );
}

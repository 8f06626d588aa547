/** Warns about uncommitted log tails that conflict with the leader and will be truncated. */
import { useTranslate } from '../../i18n/language-context.tsx';
import type { ConflictingTail } from '../../store/conflicting-tails.ts';
import { Banner } from '../../ui/banner.tsx';
import { Button } from '../../ui/button.tsx';

export function ConflictBanner(props: {
  readonly tails: ReadonlyMap<number, ConflictingTail>;
  readonly leader: number | null;
  readonly onShow: (index: number) => void;
}) {
  const t = useTranslate();
  const { leader } = props;
  return [...props.tails.values()].map(({ member, from, to, term }) => (
    <Banner
      key={member}
      tone="warn"
      action={<Button onClick={() => props.onShow(from)}>{t('log.showConflict')}</Button>}
    >
      {t('log.conflictingTail', { count: to - from + 1, member, from, term, leader: leader ?? '' })}
    </Banner>
  ));
}

/** The button that starts a member. It is shown only while the member is down and has a data directory. */

import { Play } from 'lucide-react';
import type { ComponentProps } from 'react';
import type { MemberView } from '#api/ensemble/ensemble.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectEnsemble } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { useOperate } from '../shared/commands/use-operate.ts';
import { useIsReplay } from '../shared/context/replay-context.tsx';

export function StartButton({
  member: { id, process, membership },
  ...placement
}: { readonly member: MemberView } & Pick<ComponentProps<'button'>, 'className' | 'style'>) {
  const t = useTranslate();
  const operate = useOperate();
  const isPast = useIsReplay();
  const lacksDirectory = useSelect((state) =>
    selectEnsemble(state)?.health.reasons.some(
      (reason) => reason.kind === 'directoryRefused' && reason.member === id && reason.problem === 'missing',
    ),
  );
  const isDown = process.kind === 'crashed' || process.kind === 'stopped';
  if (isPast || !isDown || membership === 'lost' || lacksDirectory) return null;
  return (
    <Button
      changes
      aria-label={t('notice.member.start', { member: id })}
      icon={<Play size="0.75rem" aria-hidden />}
      onClick={() => operate('start', id)}
      {...placement}
    >
      {t('member.start')}
    </Button>
  );
}

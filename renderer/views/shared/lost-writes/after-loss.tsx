/** What a recovery has lost, and the steps of the same recovery on Apache ZooKeeper. */

import type { LostWrites } from '#api/recovery/lost-writes.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { MusterCommand } from '../context/host-context.tsx';
import { CodeText } from '../text/code-text.tsx';
import { LostWritesList } from './lost-writes-list.tsx';

const steps = [
  'lostWrites.step.stop',
  'lostWrites.step.compare',
  'lostWrites.step.install',
  'lostWrites.step.start',
  'lostWrites.step.ask',
] as const;

export function AfterLoss({ loss }: { readonly loss: LostWrites }) {
  const t = useTranslate();
  return (
    <div className="flex flex-col gap-1">
      <LostWritesList loss={loss} isDone />
      {loss.count > 0 && <p className="text-ink-2">{t('lostWrites.meaning')}</p>}
      <h3 className="mt-3 font-semibold">{t('lostWrites.onZooKeeper')}</h3>
      <ol className="flex list-decimal flex-col gap-1 pl-6 marker:text-ink-3">
        {steps.map((step) => (
          <li key={step}>
            <CodeText text={t(step)} />
          </li>
        ))}
      </ol>
      <p className="mt-1 text-ink-2">
        {t('lostWrites.withMuster')}{' '}
        <code className="font-mono text-xs">
          <MusterCommand args="recover ssh://zk-1 ssh://zk-2 ssh://zk-3" />
        </code>
      </p>
    </div>
  );
}

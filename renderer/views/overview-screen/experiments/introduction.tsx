/** What the account shows before the first failure: the experiments' questions. */
import { majorityOf } from '#base/majority.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { experiments, offeredExperiments } from '#renderer/store/experiments.ts';
import { selectEnsemble } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';

export function Introduction() {
  const t = useTranslate();
  const ensemble = useSelect(selectEnsemble);
  if (ensemble === null) return null;
  const { leader, health } = ensemble;
  return (
    <>
      <p className="text-ink-2">
        {leader !== null &&
          t('overview.summary', { member: leader, majority: majorityOf(health.total), total: health.total })}
      </p>
      <p className="text-ink-2">{t('outcome.invitation')}</p>
      <dl className="my-1 grid grid-cols-[auto_minmax(0,1fr)] gap-x-4 gap-y-1.5 rounded-md bg-canvas px-3 py-2.5">
        {offeredExperiments(ensemble).map((name) => (
          <div key={name} className="contents">
            <dt className="font-semibold">{t(experiments[name].title)}</dt>
            <dd className="text-ink-2">{t(experiments[name].question)}</dd>
          </div>
        ))}
      </dl>
    </>
  );
}

/** Lists the recovery methods, least disruptive first, with their availability. */

import type { EnsembleView } from '../../../cluster/api/ensemble/ensemble.ts';
import { isEnsembleServing } from '../../../cluster/api/findings/findings.ts';
import type { RecoverySurvey } from '../../../cluster/api/recovery/recovery.ts';
import { useTranslate } from '../../i18n/language-context.tsx';
import type { LabelKey } from '../../i18n/translate.ts';
import { type RecoveryMethodName, recoveryMethods, routeHash } from '../../store/route.ts';
import { classNames } from '../../ui/class-names.ts';
import { Panel } from '../../ui/panel.tsx';
import { Tag, type Tone } from '../../ui/tag.tsx';
import { methodLabels, permittedMethod } from './method-link.tsx';

type Availability = 'recommended' | 'unneeded' | 'refused' | 'possible';

const availabilityTags: Readonly<Record<Availability, { readonly tone: Tone; readonly label: LabelKey }>> = {
  recommended: { tone: 'accent', label: 'recovery.availability.recommended' },
  possible: { tone: 'ok', label: 'recovery.availability.possible' },
  unneeded: { tone: 'idle', label: 'recovery.availability.unneeded' },
  refused: { tone: 'bad', label: 'recovery.availability.refused' },
};

const useCases = {
  assemble: 'recovery.use.assemble',
  members: 'recovery.use.members',
  force: 'recovery.use.force',
  refound: 'recovery.use.refound',
} as const satisfies Record<RecoveryMethodName, LabelKey>;

export function MethodsPanel(props: {
  readonly recommended: RecoveryMethodName | null;
  readonly survey: RecoverySurvey | null;
  readonly ensemble: EnsembleView;
  readonly shown: RecoveryMethodName | null;
}) {
  const t = useTranslate();
  return (
    <Panel title={t('recovery.methods')}>
      <ul>
        {recoveryMethods.map((method) => {
          const availability = availabilityOf(method, props);
          return (
            <li key={method} className="border-t border-line">
              <a
                href={routeHash({ screen: 'recovery', way: method, member: null })}
                {...(method === props.shown ? { 'aria-current': 'true' as const } : {})}
                className={classNames(
                  'block px-3 py-2',
                  method === props.shown ? 'bg-accent-soft' : 'hover:bg-hover',
                )}
              >
                <span className="flex items-center justify-between gap-2">
                  <span className="font-medium">{t(methodLabels[method])}</span>
                  {availability !== null && (
                    <Tag tone={availabilityTags[availability].tone}>
                      {t(availabilityTags[availability].label)}
                    </Tag>
                  )}
                </span>
                <span className="block text-xs text-ink-2">{t(useCases[method])}</span>
              </a>
            </li>
          );
        })}
      </ul>
    </Panel>
  );
}

/** Returns null while the directories are being inspected, and in an unassisted drill. */
function availabilityOf(
  method: RecoveryMethodName,
  { recommended, survey, ensemble }: Parameters<typeof MethodsPanel>[0],
): Availability | null {
  if (recommended === method) return 'recommended';
  const serves = isEnsembleServing(ensemble);
  if (ensemble.unassisted || (!serves && survey === null)) return null;
  if (serves) return method === 'members' ? 'possible' : 'unneeded';
  return survey !== null && permittedMethod(survey) === method ? 'possible' : 'refused';
}

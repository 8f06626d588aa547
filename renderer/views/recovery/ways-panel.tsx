/** Lists the recovery methods, least disruptive first, with their availability. */
import type { RecoverySurvey } from '../../../cluster/api/recovery.ts';
import { useTranslate } from '../../i18n/language-context.tsx';
import type { LabelKey } from '../../i18n/translate.ts';
import { type RecoveryWay, recoveryWays, routeHash } from '../../store/route.ts';
import { classNames } from '../../ui/class-names.ts';
import { Panel } from '../../ui/panel.tsx';
import { Tag, type Tone } from '../../ui/tag.tsx';
import { type Verdict, wayOf } from './verdict.ts';
import { wayLabels } from './way-link.tsx';

type Fit = 'fits' | 'unneeded' | 'refused' | 'possible';

const fits: Readonly<Record<Fit, { readonly tone: Tone; readonly label: LabelKey }>> = {
  fits: { tone: 'accent', label: 'recovery.fit.fits' },
  possible: { tone: 'ok', label: 'recovery.fit.possible' },
  unneeded: { tone: 'idle', label: 'recovery.fit.unneeded' },
  refused: { tone: 'bad', label: 'recovery.fit.refused' },
};

const uses = {
  assemble: 'recovery.use.assemble',
  members: 'recovery.use.members',
  force: 'recovery.use.force',
  refound: 'recovery.use.refound',
} as const satisfies Record<RecoveryWay, LabelKey>;

export function WaysPanel(props: {
  readonly verdict: Verdict;
  readonly survey: RecoverySurvey | null;
  readonly serves: boolean;
  readonly shown: RecoveryWay | null;
}) {
  const t = useTranslate();
  return (
    <Panel title={t('recovery.ways')}>
      <ul>
        {recoveryWays.map((way) => {
          const fit = fitOf(way, props);
          return (
            <li key={way} className="border-t border-line">
              <a
                href={routeHash({ screen: 'recovery', way, member: null })}
                {...(way === props.shown ? { 'aria-current': 'true' as const } : {})}
                className={classNames(
                  'block px-3 py-2',
                  way === props.shown ? 'bg-accent-soft' : 'hover:bg-hover',
                )}
              >
                <span className="flex items-center justify-between gap-2">
                  <span className="font-medium">{t(wayLabels[way])}</span>
                  {fit !== null && <Tag tone={fits[fit].tone}>{t(fits[fit].label)}</Tag>}
                </span>
                <span className="block text-xs text-ink-2">{t(uses[way])}</span>
              </a>
            </li>
          );
        })}
      </ul>
    </Panel>
  );
}

/** Returns null while the assessment is pending. */
function fitOf(
  way: RecoveryWay,
  { verdict, survey, serves }: Pick<Parameters<typeof WaysPanel>[0], 'verdict' | 'survey' | 'serves'>,
): Fit | null {
  if (verdict.kind === 'looking') return null;
  if (wayOf(verdict) === way) return 'fits';
  if (way === 'members') return serves ? 'possible' : 'refused';
  if (way === 'assemble') return serves || survey?.majority !== null ? 'unneeded' : 'refused';
  return serves ? 'unneeded' : 'refused';
}

/** Legend for the links and the clients in the ensemble diagram. */

import { useTranslate } from '../../i18n/language-context.tsx';
import type { LabelKey } from '../../i18n/translate.ts';
import { selectIsUnassisted } from '../../store/selectors.ts';
import { useSelect } from '../../store/store-context.tsx';

interface Sample {
  readonly label: LabelKey;
  readonly stroke: string;
  readonly width: number;
  readonly dash?: string;
  /** The line ends in a crossbar. */
  readonly stops?: true;
}

const unknown: Sample = {
  label: 'overview.legend.unknown',
  stroke: 'var(--line-strong)',
  width: 2,
  dash: '0.1 5',
};

const samples: readonly Sample[] = [
  { label: 'overview.legend.leader', stroke: 'var(--accent)', width: 2.25 },
  { label: 'overview.legend.live', stroke: 'var(--line-strong)', width: 1.25 },
  { label: 'overview.legend.cut', stroke: 'var(--bad)', width: 2, stops: true },
  { label: 'overview.legend.silent', stroke: 'var(--warn)', width: 2, stops: true },
  unknown,
  { label: 'overview.legend.vote', stroke: 'var(--ok)', width: 1.75, dash: '4 4' },
];

const withheldSamples: readonly Sample[] = [{ ...unknown, label: 'overview.legend.withheld' }];

const clientSamples = [
  ['ring.legend.application', 'rounded-xs bg-accent'],
  ['ring.legend.own', 'rounded-full bg-ink-3'],
  ['ring.legend.unserved', 'rounded-xs border-2 border-bad'],
] as const;

export function LinkLegend({ hasClients = false }: { readonly hasClients?: boolean }) {
  const t = useTranslate();
  const isUnassisted = useSelect(selectIsUnassisted);
  return (
    <ul
      aria-label={t('overview.legend.label')}
      className="flex shrink-0 flex-wrap gap-x-4 px-3 py-1.5 text-xs text-ink-3"
    >
      {(isUnassisted ? withheldSamples : samples).map(({ label, stroke, width, dash, stops }) => (
        <li key={label} className="flex items-center gap-1.5">
          <svg width="22" height="10" aria-hidden>
            <line
              x1="1"
              x2={stops === true ? 15 : 21}
              y1="5"
              y2="5"
              stroke={stroke}
              strokeWidth={width}
              strokeDasharray={dash}
              strokeLinecap="round"
            />
            {stops === true && <line x1="15" x2="15" y1="1" y2="9" stroke={stroke} strokeWidth="2" />}
          </svg>
          {t(label)}
        </li>
      ))}
      {hasClients &&
        clientSamples.map(([label, style]) => (
          <li key={label} className="flex items-center gap-1.5">
            <span className={`size-2.5 ${style}`} />
            {t(label)}
          </li>
        ))}
    </ul>
  );
}

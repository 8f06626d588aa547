/** Legend for those links and clients that the ensemble diagram shows. */

import type { CommandOutput } from '#api/commands.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { LabelKey } from '#renderer/i18n/translate.ts';
import { selectQuery } from '#renderer/store/queries.ts';
import { selectIsUnassisted } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { TextWithTerms } from '../shared/text/term.tsx';
import type { Link, LinkState } from './links.ts';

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

const samples = {
  flow: { label: 'overview.legend.leader', stroke: 'var(--accent)', width: 2.25 },
  live: { label: 'overview.legend.live', stroke: 'var(--line-strong)', width: 1.25 },
  cut: { label: 'overview.legend.cut', stroke: 'var(--bad)', width: 2, stops: true },
  silent: { label: 'overview.legend.silent', stroke: 'var(--warn)', width: 2, stops: true },
  unknown,
  vote: { label: 'overview.legend.vote', stroke: 'var(--ok)', width: 1.75, dash: '4 4' },
} as const satisfies Record<LinkState | 'flow' | 'vote', Sample>;

const withheldSamples: readonly Sample[] = [{ ...unknown, label: 'overview.legend.withheld' }];

const clientSamples = [
  ['ring.legend.application', 'rounded-xs bg-accent', ({ role }: Client) => role === 'application'],
  ['ring.legend.own', 'rounded-full bg-ink-3', ({ role }: Client) => role === 'workload' || role === 'load'],
  ['ring.legend.example', 'rounded-xs bg-ok', ({ role }: Client) => role === 'example'],
  ['ring.legend.slow', 'rounded-full bg-warn', ({ isSlow }: Client) => isSlow === true],
  [
    'ring.legend.unserved',
    'rounded-xs border-2 border-bad',
    ({ isServed, isSlow }: Client) => !isServed && !isSlow,
  ],
] as const;

type Client = CommandOutput<'session.byMember'>[number]['clients'][number];

export function LinkLegend(props: {
  readonly links: readonly Link[];
  readonly hasVotes: boolean;
  readonly hasClients: boolean;
}) {
  const t = useTranslate();
  const isUnassisted = useSelect(selectIsUnassisted);
  const groups = useSelect(({ queries }) => selectQuery(queries, 'session.byMember', {}).last?.value);
  const clients = props.hasClients ? (groups ?? []).flatMap((group) => group.clients) : [];
  const kinds = new Set<string>(
    props.links.flatMap(({ forward, back, flow }) =>
      [forward, back].map((state) => (state === 'live' && flow !== null ? 'flow' : state)),
    ),
  );
  if (props.hasVotes) kinds.add('vote');
  const shown = Object.entries<Sample>(samples).flatMap(([kind, sample]) => (kinds.has(kind) ? sample : []));
  return (
    <ul
      aria-label={t('overview.legend.label')}
      className="flex shrink-0 flex-wrap justify-end gap-x-3 px-1 text-2xs text-ink-3"
    >
      {(isUnassisted ? withheldSamples : shown).map(({ label, stroke, width, dash, stops }) => (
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
          <span>
            <TextWithTerms text={t(label)} />
          </span>
        </li>
      ))}
      {clientSamples
        .filter(([, , matches]) => clients.some(matches))
        .map(([label, style]) => (
          <li key={label} className="flex items-center gap-1.5">
            <span className={`size-2.5 ${style}`} />
            {t(label)}
          </li>
        ))}
    </ul>
  );
}

/** Current health findings, most severe first, with their recommended actions. */

import { BookOpen } from 'lucide-react';
import type { EnsembleView } from '../../../cluster/api/ensemble.ts';
import { type Finding, reasonKey } from '../../../cluster/api/health.ts';
import { pageOf } from '../../../cluster/api/runbook.ts';
import { stopwatch } from '../../format/time.ts';
import { useTranslate } from '../../i18n/language-context.tsx';
import { selectNow } from '../../store/selectors.ts';
import { useSelect } from '../../store/store-context.tsx';
import { Panel } from '../../ui/panel.tsx';
import { firstAidFor } from '../frame/first-aid.ts';
import { reasonSentence } from '../frame/health-words.ts';
import { useOperations } from '../operations-context.tsx';
import { aidFor, serves } from './aid.ts';
import { AidButton } from './aid-button.tsx';

export function TroublesPanel({ ensemble }: { readonly ensemble: EnsembleView }) {
  const t = useTranslate();
  const { reasons } = ensemble.health;
  return (
    <Panel title={t('recovery.troubles')}>
      {reasons.length === 0 ? (
        <p className="px-3 pb-3 text-ink-2">{t('recovery.noTroubles')}</p>
      ) : (
        <ul className="flex flex-col">
          {reasons.map((reason) => (
            <Trouble key={reasonKey(reason)} reason={reason} ensemble={ensemble} />
          ))}
        </ul>
      )}
    </Panel>
  );
}

function Trouble({ reason, ensemble }: { readonly reason: Finding; readonly ensemble: EnsembleView }) {
  const t = useTranslate();
  const nowMs = useSelect(selectNow);
  const { tell } = useOperations();
  const acts = aidFor(reason, ensemble);
  const isLater = reason.kind === 'memberDown' && !serves(ensemble);
  const words = isLater ? 'recovery.aid.startInOrder' : firstAidFor(reason, ensemble.health).advice;
  return (
    <li className="border-t border-line px-3 py-2">
      <p className="font-medium">{reasonSentence(t, reason)}</p>
      <p className="text-xs text-ink-3">{t('health.since', { span: stopwatch(nowMs - reason.sinceMs) })}</p>
      <p className="mt-1 text-xs text-ink-2">{t(words)}</p>
      <div className="mt-1.5 flex flex-wrap items-center gap-2">
        {acts.map((act) => (
          <AidButton key={JSON.stringify(act)} act={act} />
        ))}
        <button
          type="button"
          onClick={() => tell({ kind: 'frame.changed', change: { runbook: pageOf(reason) } })}
          className="inline-flex items-center gap-1 rounded text-xs text-accent underline underline-offset-2"
        >
          <BookOpen size="0.75rem" aria-hidden />
          {t('health.explain')}
        </button>
      </div>
    </li>
  );
}

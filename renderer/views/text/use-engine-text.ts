/** The texts of health findings and timeline events, in the current language and the terms of the engine. */
import { useCallback } from 'react';
import type { EngineName } from '../../../cluster/api/engine/engines.ts';
import { findingText } from '../../../cluster/api/findings/findings.ts';
import type { HealthReason } from '../../../cluster/api/findings/health.ts';
import { eventText } from '../../../cluster/api/history/events.ts';
import type { TimelineEvent } from '../../../cluster/api/history/timeline.ts';
import { asTitle } from '../../../cluster/i18n/message.ts';
import { useEngine, useLocalize } from '../../i18n/language-context.tsx';

export function useFindingTitle(): (finding: HealthReason) => string {
  const localize = useLocalize();
  const engine = useEngine();
  return (finding) => localize(asTitle(findingText(finding, engine)));
}

export type SummarizeEvent = (event: TimelineEvent) => string;

/** Uses the terms of `recordedEngine`, if given, instead of the live ensemble's. */
export function useEventSummary(recordedEngine?: EngineName): SummarizeEvent {
  const localize = useLocalize();
  const liveEngine = useEngine();
  const engine = recordedEngine ?? liveEngine;
  return useCallback((event) => localize(asTitle(eventText(event, engine))), [localize, engine]);
}

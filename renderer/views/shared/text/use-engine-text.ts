/** The texts of health findings and events, in the current language and the terms of the engine. */
import { useCallback } from 'react';
import type { EngineName } from '#api/engine/engines.ts';
import { findingText } from '#api/findings/findings.ts';
import type { HealthReason } from '#api/findings/health.ts';
import type { EnsembleEvent } from '#api/history/ensemble-event.ts';
import { eventText } from '#api/history/events.ts';
import { asTitle } from '#i18n/message.ts';
import { useEngine, useLocalize } from '#renderer/i18n/language-context.tsx';

export function useFindingTitle(): (finding: HealthReason) => string {
  const localize = useLocalize();
  const engine = useEngine();
  return (finding) => localize(asTitle(findingText(finding, engine)));
}

export type SummarizeEvent = (event: EnsembleEvent) => string;

/** Uses the terms of `recordedEngine`, if given, instead of the live ensemble's. */
export function useEventSummary(recordedEngine?: EngineName): SummarizeEvent {
  const localize = useLocalize(recordedEngine);
  const liveEngine = useEngine();
  const engine = recordedEngine ?? liveEngine;
  return useCallback((event) => localize(asTitle(eventText(event, engine))), [localize, engine]);
}

/** The report catalogue and time formats bound to each language, so that templates can use plain strings. */

import { defaultEngine, type EngineName } from '#api/engine/engines.ts';
import { durationText } from '#base/duration-text.ts';
import { reportMessages } from '#i18n/messages/report.en.ts';
import { localize, localizeIn } from '../localize.ts';
import { formatOffset } from '../time-format.ts';

type Rendered<Entry> = Entry extends (params: infer Params) => unknown ? (params: Params) => string : string;
export type ReportLabels = {
  readonly [Key in keyof typeof reportMessages]: Rendered<(typeof reportMessages)[Key]>;
} & Readonly<Record<'duration' | 'offset', (ms: number) => string>>;

export function labelsIn(language: 'en' | 'zh', engine: EngineName = defaultEngine): ReportLabels {
  const render = localizeIn(language, engine);
  const entries = Object.entries(reportMessages).map(([key, entry]) => [
    key,
    typeof entry === 'function' ? (params: never) => render(entry(params)) : render(entry),
  ]);
  return {
    ...Object.fromEntries(entries),
    duration: (ms) => localize(durationText(ms), language),
    offset: (ms) => localize(formatOffset(ms), language),
  };
}

export const reportLabels = { en: labelsIn('en'), zh: labelsIn('zh') } as const;

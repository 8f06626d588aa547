/** Draws the lanes of a round for the report, which has no scripts. */

import { localizeOn } from '#api/engine/member-noun.ts';
import type { Lanes } from '#api/history/timeline.ts';
import { describeTimeline } from '#api/timeline/describe-timeline.ts';
import { savedLaneStyle, savedTimeline } from '#api/timeline/saved-timeline.ts';
import type { Html } from '#base/html.ts';

export const timelineStyle = savedLaneStyle;

export function timelineHtml(lanes: Lanes): Html {
  const data = describeTimeline(lanes, { engine: lanes.engine, localize: localizeOn(lanes.engine) });
  const originMs = lanes.marks.find(({ kind }) => kind === 'fault')?.atMs ?? lanes.fromMs;
  return savedTimeline(data, { range: lanes, originMs, label: 'Timeline' });
}

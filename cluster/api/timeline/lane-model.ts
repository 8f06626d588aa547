/** A timeline that is ready to draw: its texts are translated, and its states have become styles. */
import type { DisplayText } from '#i18n/message.ts';
import type { TimeRange } from '../history/timeline.ts';
import type { IconName, MarkKind, SpanStyle } from './lane-style.ts';

export interface Span extends TimeRange {
  readonly style: SpanStyle;
  readonly label: string;
  /** Replaces a label that has no room. */
  readonly shortLabel?: string;
  readonly icon?: IconName;
  /** Its label is shown beside it, if it has no room. A lane has at most one such span. */
  readonly isLongestWait?: boolean;
}

export interface Lane {
  readonly key: string;
  readonly name: string;
  /** Lanes of different groups are set apart. */
  readonly group: string;
  /** In order of time. */
  readonly spans: readonly Span[];
}

export interface Mark {
  readonly kind: MarkKind;
  readonly atMs: number;
  /** A few words. */
  readonly label: string;
  /** A sentence, for the tooltip and the text form. */
  readonly text: string;
}

export interface TimelineData {
  readonly lanes: readonly Lane[];
  /** In order of time. */
  readonly marks: readonly Mark[];
  /** Translates the legend and the axis. */
  readonly localize: (text: DisplayText) => string;
}

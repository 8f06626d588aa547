/** The data of a lane chart. It is ready to show: its texts are translated, and it refers to no store. */
import type { LucideIcon } from 'lucide-react';
import type { TimeRange } from '../chart-model.ts';
import type { Tone } from '../tag.tsx';

/** `stopped`, `impairedLeader` and `unknown` have a pattern as well as a colour. */
export type SpanStyle =
  | 'ok'
  | 'held'
  | 'neutral'
  | 'leader'
  | 'impairedLeader'
  | 'warn'
  | 'stopped'
  | 'down'
  | 'unknown';

export interface Span extends TimeRange {
  readonly style: SpanStyle;
  readonly label: string;
  /** Replaces a label that has no room. */
  readonly shortLabel?: string;
  readonly icon?: LucideIcon;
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
  readonly atMs: number;
  /** A few words. */
  readonly label: string;
  /** A sentence, for the tooltip and the text form. */
  readonly text: string;
  readonly tone: Tone;
  readonly icon: LucideIcon;
  /** A minor mark is labelled only where the others leave room, and has no line. */
  readonly isMinor: boolean;
}

export interface LaneData {
  readonly lanes: readonly Lane[];
  /** In order of time. */
  readonly marks: readonly Mark[];
}

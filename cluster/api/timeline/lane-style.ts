/** The look of every timeline, in the console and in the saved reports. The page defines the colours' variables. */
import { timelineMessages as messages } from '#i18n/messages/timeline.en.ts';

const pattern = (colour: string, stripe: string) =>
  `background-image:repeating-linear-gradient(135deg,transparent 0 5px,color-mix(in srgb,${colour},transparent) 5px ${stripe})`;
const soft = (tone: string) =>
  `background-color:var(--${tone}-soft);color:var(--${tone});font-weight:600;box-shadow:inset 0 0 0 1px color-mix(in srgb,var(--${tone}) 40%,transparent)`;

/** In the order of the legend. A span with a `solid` colour takes that if it is too narrow for a pattern. */
export const spanStyles = {
  ok: { meaning: messages.served, css: 'background:var(--ok-soft);color:var(--ok)' },
  held: { meaning: messages.heldMeaning, css: 'background:var(--ok);color:var(--surface);font-weight:600' },
  heldUnserved: {
    meaning: messages.heldUnservedMeaning,
    css: 'background:var(--ok);color:var(--surface);font-weight:600;box-shadow:inset 0 -3px var(--bad)',
  },
  leader: {
    meaning: messages.leader,
    css: 'background:var(--accent);color:var(--on-accent);font-weight:600',
  },
  formerLeader: { meaning: messages.formerLeader, css: `${soft('accent')};font-weight:400` },
  neutral: {
    meaning: messages.neutralMeaning,
    css: 'background:color-mix(in srgb,var(--line) 55%,var(--surface));color:var(--ink-2)',
  },
  slow: {
    meaning: messages.slowMeaning,
    css: 'background:var(--ok-soft);color:var(--warn);font-weight:600;box-shadow:inset 0 -2px var(--warn)',
  },
  warn: { meaning: messages.warnMeaning, css: soft('warn'), solid: 'warn' },
  stopped: {
    meaning: messages.noService,
    css: `${soft('bad')};${pattern('var(--bad) 16%', '8px')}`,
    solid: 'bad',
  },
  bounded: {
    meaning: messages.boundedMeaning,
    css: `color:var(--bad);font-weight:600;border:1px dashed;background:var(--surface);${pattern('var(--bad) 25%', '6px')}`,
    solid: 'bad',
  },
  down: { meaning: messages.downMeaning, css: soft('bad'), solid: 'bad' },
  unknown: {
    meaning: messages.notObserved,
    css: `color:var(--ink-3);border:1px dashed var(--line-strong);background:var(--surface);${pattern('var(--line-strong) 22%', '6px')}`,
  },
  phase: {
    meaning: messages.phaseMeaning,
    css: 'color:var(--ink-2);box-shadow:inset 0 0 0 1px var(--line-strong)',
  },
} as const;
export type SpanStyle = keyof typeof spanStyles;

/** The outlines of the icons, in a square of 24 units. */
export const iconPaths = {
  bolt: 'M13 2 4 14h7l-1 8 10-12h-8z',
  wrench: 'M21 7l-4 3-3-3 3-4a6 6 0 0 0-7 8l-7 7 3 3 7-7a6 6 0 0 0 8-7z',
  robot: 'M4 9h16v11H4zM12 9V4H9M9 13v3M15 13v3',
  crown: 'M3 7l5 4 4-7 4 7 5-4-2 10H5zM5 21h14',
  clock: 'M12 3a9 9 0 1 0 .01 0zM12 7v5l3 3',
  cut: 'M3 12h6M15 12h6M15 4 9 20',
  lock: 'M4 11h16v10H4zM8 11V7a4 4 0 0 1 8 0v4',
  pause: 'M8 5v14M16 5v14',
  cross: 'M6 6l12 12M18 6 6 18',
  prompt: 'M4 6l6 6-6 6M13 19h7',
  flag: 'M5 22V3h14l-3 5 3 5H5',
} as const;
export type IconName = keyof typeof iconPaths;

/** A minor mark has no line across the lanes. Where labels lack room, those with a lower `rank` are placed first. */
export const markStyles = {
  fault: { tone: 'bad', icon: 'bolt', isMinor: false, rank: 0 },
  repair: { tone: 'ok', icon: 'wrench', isMinor: false, rank: 0 },
  autopilot: { tone: 'ok', icon: 'robot', isMinor: false, rank: 0 },
  action: { tone: 'ink', icon: 'prompt', isMinor: false, rank: 0 },
  expiry: { tone: 'bad', icon: 'clock', isMinor: true, rank: 1 },
  election: { tone: 'accent', icon: 'crown', isMinor: true, rank: 1 },
  truncation: { tone: 'warn', icon: 'cut', isMinor: true, rank: 2 },
  command: { tone: 'ink-3', icon: 'prompt', isMinor: true, rank: 3 },
  note: { tone: 'ink-3', icon: 'flag', isMinor: true, rank: 2 },
} as const;
export type MarkKind = keyof typeof markStyles;

const layout = `
.ln{display:grid;grid-template-columns:clamp(4.5rem,13%,10rem) minmax(0,1fr);grid-template-rows:1fr auto;gap:0 .5rem;
flex-grow:1;font-size:.6875rem;line-height:1rem}
.ln-names,.ln-track{display:flex;flex-direction:column;padding:calc(var(--mark-rows)*1rem + 2px) 0 .875rem;min-width:0}
.ln-track{position:relative;isolation:isolate;overflow-x:clip;flex-grow:1}
.ln-row{position:relative;display:flex;align-items:center;flex:1 0 0;min-height:var(--lane-height,.875rem);max-height:1.5rem;
margin-top:2px}
.ln-row.ln-first{margin-top:5px}
.ln-names .ln-row{font-size:.75rem;line-height:.875rem;color:var(--ink-2)}
.ln-text{overflow:hidden;text-overflow:ellipsis;white-space:nowrap}
.ln-names span{white-space:pre}
.ln-distinct{flex-shrink:0}
.ln-icon{width:.75rem;height:.75rem;flex-shrink:0;fill:none;stroke:currentcolor;stroke-width:2.4;stroke-linecap:round;
stroke-linejoin:round}
.ln-span{position:absolute;inset-block:0;display:flex;align-items:center;justify-content:center;gap:.25rem;
overflow:hidden;border-radius:2px}
.ln-labelled{justify-content:start}
.ln-tick{position:absolute;top:calc(var(--mark-rows)*1rem);bottom:0;display:flex;align-items:end;padding-left:3px;
border-left:1px solid var(--line);color:var(--ink-3);line-height:.75rem;white-space:nowrap}
.ln-line{position:absolute;z-index:2;width:1px;background:currentcolor}
.ln-mark{position:absolute;z-index:3;display:flex;align-items:center;gap:.25rem;padding:0 2px;background:var(--surface)}
.ln-callout{position:absolute;z-index:3;padding:0 .3rem;border:1px solid;border-radius:1rem;background:var(--surface);
font-weight:600;line-height:.75rem;white-space:nowrap}
.ln-legend{grid-column:1/-1;display:flex;flex-wrap:wrap;justify-content:end;gap:0 .75rem;padding-top:2px;color:var(--ink-3)}
.ln-legend>span{display:flex;align-items:center;gap:.25rem}.ln-legend i{width:1rem;height:.625rem;border-radius:2px}`;

export const laneStyle = [
  layout,
  ...Object.entries(spanStyles).map(([name, { css }]) => `.ln-${name}{${css}}`),
].join('\n');

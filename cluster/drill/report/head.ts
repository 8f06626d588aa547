/** The report header: drill, result, score and five key figures. */
import type { DrillReport } from '../../api/drill-report.ts';
import type { LocalText } from '../../api/drills.ts';
import { Html, html } from '../../base/html.ts';
import type { DisplayText } from '../../base/i18n/message.ts';
import { timesOf } from '../judge/times.ts';
import { localize } from '../localize.ts';
import { dateText, spanText } from './spans.ts';
import type { Words } from './words.ts';

export interface Telling {
  readonly language: 'en' | 'zh';
  readonly words: Words;
}

/** `ranking` is the comparison with earlier runs, if any. */
export function reportHead(
  report: DrillReport,
  { language, words, standing }: Telling & { readonly standing: DisplayText | null },
): Html {
  const { drill, result, problems, score } = report;
  const say = (text: LocalText | DisplayText) => localize(text, language);
  const isScored = result !== 'aborted';
  return html`<div class="mast"><span><b>Muster</b> ${words.report}</span><span>${dateText(report.startedAtMs)}</span></div>
<h1>${say(drill.title)}</h1>
<p class="facts">${factsOf(report, words)}</p>
<div class="result ${result}">${isScored ? html`<div class="total">${score.total}<small>/ 100</small></div>` : ''}
<div><div class="state">${sign[result]}${words[result]}</div>
<ul class="why">${[...problems.slice(0, 4), ...(standing === null ? [] : [standing])].map((line) => html`<li>${say(line)}</li>`)}</ul></div>
${isScored ? partsBar(report, words) : ''}</div>
<dl class="figures">${figures(report, words)}</dl>`;
}

function partsBar({ score }: DrillReport, words: Words): Html {
  const parts = score.parts.map(
    ({ part, points, of }) =>
      html`<div><span><i style="width:${((100 * points) / of).toFixed(1)}%"></i></span><small>${words[part]} <b>${points}</b></small></div>`,
  );
  return html`<div class="bar">${parts}</div>`;
}

export function factsOf({ drill, operator, autopilot }: DrillReport, words: Words): string {
  const by =
    { person: words.manualRun, none: words.noOperator }[operator] ?? words.scriptedRun({ name: operator });
  const facts = [drill.id, words.level({ level: drill.level }), words[drill.mode], by];
  return [...facts, ...(autopilot ? [words.autopilot] : [])].join(' · ');
}

/** Icons keep the result recognizable in monochrome print. */
const sign: Readonly<Record<DrillReport['result'], Html>> = {
  passed: new Html('<svg viewBox="0 0 20 20" aria-hidden="true"><path d="m3 10.5 4.5 4.5L17 5"/></svg>'),
  failed: new Html('<svg viewBox="0 0 20 20" aria-hidden="true"><path d="m4.5 4.5 11 11m0-11-11 11"/></svg>'),
  aborted: new Html('<svg viewBox="0 0 20 20" aria-hidden="true"><path d="M4 10h12"/></svg>'),
};

export interface Figure {
  readonly name: string;
  readonly value: string;
  readonly beside: string;
  readonly isBad: boolean;
}

export function figuresOf(report: DrillReport, words: Words): readonly Figure[] {
  const { result, moments, par, availability } = report;
  const { recoverMs, detectMs, locateMs } = timesOf(moments);
  const timed = (name: string, ms: number | null, parMs: number): Figure => ({
    name,
    value: ms === null ? (result === 'aborted' ? '–' : words.never) : spanText(ms),
    beside: words.par({ duration: spanText(parMs) }),
    isBad: ms === null && result !== 'aborted',
  });
  return [
    timed(words.recovered, recoverMs, par.recoverMs),
    timed(words.detected, detectMs, par.detectMs),
    timed(words.diagnosed, locateMs, par.locateMs),
    {
      name: words.availability,
      value: percentText(availability.slots),
      beside: words.availabilityDetail({
        percent: percentText(availability.requests),
        duration: spanText(availability.longestOutageMs),
      }),
      isBad: false,
    },
    lossFigure(report, words),
  ];
}

function lossFigure({ loss }: DrillReport, words: Words): Figure {
  const name = words.lostWrites;
  if (loss === null) return { name, value: '?', beside: words.notVerified, isBad: true };
  const { lost, excess, seconds } = loss;
  const duration = spanText(seconds * 1_000);
  const detail =
    excess > 0
      ? words.avoidableLossDetail({ duration, count: excess })
      : words.acceptedLossDetail({ duration });
  return {
    name,
    value: String(lost),
    beside: lost === 0 ? words.allWritesRetained : detail,
    isBad: excess > 0,
  };
}

/** Rounds down, so that 100 % means no failure at all. */
function percentText(part: number): string {
  return `${Math.floor(part * 1_000) / 10} %`;
}

function figures(report: DrillReport, words: Words): readonly Html[] {
  return figuresOf(report, words).map(
    ({ name, value, beside, isBad }) =>
      html`<div><dt>${name}</dt><dd class="${isBad ? 'bad' : ''}">${value}</dd><dd>${beside}</dd></div>`,
  );
}

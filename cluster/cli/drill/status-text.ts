/** A drill that is running, as its operator may see it. */
import { type DrillProgress, textIn } from '../../api/drills.ts';
import { textWidth, wrap } from '../wrap.ts';
import { clockText } from './words.ts';

export function statusText(run: DrillProgress): string {
  const width = textWidth();
  const paragraph = (text: string) => wrap(text, { width });
  const { elapsedMs, limitMs, holdMs, holdLeftMs, hints } = run;
  return [
    `${run.drill}  ${textIn(run.title, 'en')}   (${run.phase}${elapsedMs === null ? '' : `, ${clockText(elapsedMs)} of ${clockText(limitMs)}`})`,
    '',
    paragraph(textIn(run.briefing, 'en')),
    ...(run.symptoms === null ? [] : ['', paragraph(`What users say: ${textIn(run.symptoms, 'en')}`)]),
    '',
    paragraph(`You are asked: ${textIn(run.question, 'en')}`),
    ...hints.taken.map((hint) => paragraph(`Hint: ${textIn(hint, 'en')}`)),
    ...(run.diagnoses.some(({ right }) => right) ? ['You have answered that: right.'] : []),
    ...run.actions.map(
      ({ atMs, text, outcome }) =>
        `${clockText(atMs)}  you: ${textIn(text, 'en')}${outcome === 'done' ? '' : ' (refused)'}`,
    ),
    holdLeftMs === null
      ? `It is over when everything is as it should be and has stayed so for ${secondsText(holdMs)}.`
      : `The ensemble works as it should; it has to stay so for ${secondsText(holdLeftMs)} more.`,
  ].join('\n');
}

function secondsText(ms: number): string {
  return `${Math.ceil(ms / 1_000)} s`;
}

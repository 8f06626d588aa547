/** Ranks the causes by everyday words in English or Chinese. It does not know the drill, so it reveals nothing. */

import { causeLabels } from '#api/drills/cause-labels.ts';
import { type IncidentCause, incidentCause } from '#api/drills/incident-causes.ts';
import { englishWords } from './cause-words.en.ts';
import { chineseGrammar, chineseWords } from './cause-words.zh.ts';
import { type Answer, readAnswer, splitMembers } from './read-answer.ts';

/** Words of the labels that say nothing about a cause. */
const fillers =
  /^(?:an?|or|on|by|of|out|the|no|not|too|from|have|does|being|between|members?|still|running|one|two|way)$/;
/** The name of a znode such as `/config` says nothing about the cause. */
const znodePath = /(?<![\w.])\/[\w/-]+/g;
const han = /\p{Script=Han}/u;

const termsByCause = new Map(
  incidentCause.options.map((cause) => {
    const listed = `${englishWords[cause]}, ${chineseWords[cause]}`.split(', ');
    const inLabel = normalize(causeLabels[cause].en)
      .split(' ')
      .filter((word) => !fillers.test(word) && !listed.some((term) => hasTerm(word, term)));
    return [cause, [...new Set([...listed, ...inLabel])]];
  }),
);

const allTerms = [...termsByCause.values()].flat();

/** A term that belongs to one cause weighs 1. */
const weights = {
  wholeLabel: 10,
  partOfLabel: 2,
  phrase: 1.5,
  sentence: 1,
  unfinishedWord: 0.5,
  resemblance: 0.1,
};
/** In "crashed because the disk is full", the crash is the effect. */
const namesReason = new RegExp(String.raw`\b(?:because|due|after)\b|${chineseGrammar.because}`);
const effectFactor = 0.5;
/** A cause with a smaller share of the best score is not listed. */
const shareOfBestMin = 0.25;

/** The best match is first. Empty if no cause matches, or if the text has only members. */
export function searchCauses(sentence: string, offered: readonly IncidentCause[]): readonly IncidentCause[] {
  const text = normalize(splitMembers(sentence).text.replaceAll(znodePath, ' path '));
  if (text === '') return [];
  const answer = readAnswer(sentence.replaceAll(znodePath, ' znode '), offered);
  const scores = offered.map((cause) => {
    const words =
      scoreTerms(text, cause) * (cause === 'processTerminated' && namesReason.test(text) ? effectFactor : 1);
    return { cause, score: words + scoreLabel(text, cause) + scoreAnswer(answer, cause) };
  });
  const best = Math.max(...scores.map(({ score }) => score));
  return scores
    .filter(({ score }) => score > 0 && score >= best * shareOfBestMin)
    .sort((a, b) => b.score - a.score)
    .map(({ cause }) => cause);
}

/** The CLI's patterns also understand names, settings and negations. */
function scoreAnswer({ causes, isVague, isLiteral }: Answer, cause: IncidentCause): number {
  if (!causes.includes(cause)) return 0;
  if (isVague) return weights.resemblance;
  return isLiteral ? weights.partOfLabel : weights.sentence;
}

function scoreLabel(text: string, cause: IncidentCause): number {
  const labels = Object.values(causeLabels[cause]).map(normalize);
  if (labels.includes(text)) return weights.wholeLabel;
  const isPart = (label: string) =>
    han.test(text) ? label.includes(text) : ` ${label}`.includes(` ${text}`);
  return labels.some(isPart) ? weights.partOfLabel : 0;
}

function scoreTerms(text: string, cause: IncidentCause): number {
  const terms = termsByCause.get(cause) ?? [];
  const found = terms.filter((term) => hasTerm(text, term));
  const lastWord = text.split(' ').at(-1) ?? '';
  const isUnfinished = !allTerms.some((term) => hasTerm(lastWord, term));
  // In a sentence, a last word such as "on" or "it" is not the start of a longer one.
  const mayContinue = isUnfinished && (lastWord === text || lastWord.length > 2);
  const begun = mayContinue && terms.some((term) => term.startsWith(lastWord)) ? weights.unfinishedWord : 0;
  return found.reduce((sum, term) => sum + weightOf(term), begun);
}

/** "Disk" belongs to many causes, so it says less than "quota". A phrase says more than one word. */
function weightOf(term: string): number {
  const isPhrase = han.test(term) ? term.length > 3 : term.includes(' ');
  return (isPhrase ? weights.phrase : 1) / Math.sqrt(allTerms.filter((other) => other === term).length);
}

function hasTerm(text: string, term: string): boolean {
  if (han.test(term)) return text.includes(term);
  const endings = term.length > 3 ? [''] : [' ', 's '];
  return endings.some((ending) => ` ${text} `.includes(` ${term}${ending}`));
}

/** Lower-case words with single spaces. English words in a Chinese sentence are separated from it. */
function normalize(text: string): string {
  const expanded = text.toLowerCase().replaceAll(/\bcan(?:not|['’]t)|n['’]t\b/g, ' not');
  return (expanded.match(/\p{Script=Han}+|i\/o|[a-z\d]+/gu) ?? []).join(' ');
}

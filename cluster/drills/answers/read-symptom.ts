/** Recognizes an answer that describes a symptom instead of a cause, in English or Chinese. */

import type { Symptom } from '#api/drills/drills.ts';
import { chineseSymptoms as zh } from './cause-words.zh.ts';
import { readAnswer } from './read-answer.ts';

const either = (english: RegExp, chinese: string) => new RegExp(`${english.source}|${chinese}`);
const lacking = either(
  /\b(?:no|not|without|lo(?:st|se|sing|ss)|lack|missing|gone|broken|fail|cannot|below|down)|n['’]t\b/,
  zh.lacking,
);

/** The first symptom with a matching alternative applies. An alternative matches if the text has all its patterns. */
const phrases: readonly (readonly [Symptom, ...RegExp[]])[] = [
  [
    'serverNotJoining',
    either(/\b(?:(?:re)?join|looking|stuck in (?:leader )?election|out of the quorum)/, zh.joining),
  ],
  ['noQuorum', either(/\b(?:quorum|majority|leader|consensus|elect)/, zh.quorum), lacking],
  ['noQuorum', either(/\b(?:leaderless|outage)/, zh.outage)],
  ['clientsCannotConnect', either(/\b(?:connect|clients?\b|sessions?\b)/, zh.connection), lacking],
  [
    'clientsCannotConnect',
    either(/\b(?:disconnect|connection (?:errors?|refused)|sessions? expir)/, zh.disconnected),
  ],
  [
    'slowWrites',
    either(/\b(?:writes?|requests?|service|ensemble|cluster)\b/, zh.service),
    either(/\b(?:slow|fail|reject|block|stall|stop|hang|unavailable|down)/, zh.failing),
  ],
  ['slowWrites', either(/\b(?:time ?outs?|timing out|timed out|high latency|unavailable)/, zh.timeout)],
];
/** These causes share words with a symptom, as in "writes hang" or "the service is down". */
const impliedCauses = ['processTerminated', 'processPaused'];
const namesProcess = /\b(?:crash|kill|die[ds]|dead|exit|pause|froze|sig|process)/;

/** Null if the words name a cause, or no symptom. */
export function readSymptom(sentence: string): Symptom | null {
  const text = sentence.toLowerCase();
  const { causes, isVague, members } = readAnswer(sentence);
  const mayBeImplied =
    members.length === 0 && !namesProcess.test(text) && !/\bleader (?:is )?(?:down|stopped)/.test(text);
  if (!isVague && !causes.every((cause) => mayBeImplied && impliedCauses.includes(cause))) return null;
  return phrases.find(([, ...patterns]) => patterns.every((pattern) => pattern.test(text)))?.[0] ?? null;
}

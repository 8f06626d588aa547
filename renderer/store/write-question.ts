/** Writes that are waiting for confirmation on a protected connection. */
import type { Action } from './action.ts';
import type { AskedWrite } from './asked-write.ts';

export type WriteQuestion = readonly AskedWrite[];

export function reduceWriteQuestion(question: WriteQuestion, action: Action): WriteQuestion {
  if (action.kind === 'write.queued') return [...question, action.write];
  return action.kind === 'writes.resolved' && question.length > 0 ? [] : question;
}

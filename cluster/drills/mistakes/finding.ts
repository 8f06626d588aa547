/** What the analysis of one outcome has found, and the words for its step. */
import type { Mistake } from '#api/drills/drill-report.ts';
import type { LocalText, OperatorAction } from '#api/drills/drills.ts';
import type { DisplayText } from '#i18n/message.ts';
import { mistakeMessages as messages } from '#i18n/messages/mistake.en.ts';
import { fieldOf } from '../actions/action-context.ts';
import { composeOn } from '../localize.ts';
import type { RunRecord } from '../scoring/run-record.ts';
import { formatMinutes } from '../time-format.ts';
import { effectOf, replacesFiles } from './steps.ts';

/** A step in a shell is noticed up to this long after its effect. */
export const noticeDelayMsMax = 1_000;

type Translate = (text: LocalText | DisplayText) => string;

export interface Finding extends Pick<Mistake, 'sentence' | 'advice'> {
  /** Absent if a step was left out, or if the evidence does not single one out. */
  readonly step?: OperatorAction;
  readonly candidates?: readonly OperatorAction[];
}

export const membersText = (ids: readonly number[]): DisplayText =>
  messages.members({ members: ids.join(', '), count: ids.length });

/** "At +1:31 you cleared member 3", as the beginning of a sentence. */
export function stepText(action: OperatorAction, record: RunRecord, translate: Translate): DisplayText {
  const time = formatMinutes(action.atMs - (record.injectedAtMs ?? 0));
  return messages.atTime({ time, step: pastTense(action, record, translate) });
}

function pastTense(action: OperatorAction, { actions }: RunRecord, translate: Translate): DisplayText {
  const {
    command,
    input,
    members: [member],
    outcome,
  } = action;
  const effect = effectOf(action);
  const path = fieldOf(input, 'path');
  if (outcome === 'refused') return messages.triedTo({ action: translate(action.text) });
  if (member === undefined || effect === 'other') return messages.choseTo({ action: translate(action.text) });
  if (replacesFiles(action, actions)) return messages.replacedFiles({ member });
  if (effect === 'clear') return messages.cleared({ member });
  if (command === 'member.restart') return messages.restarted({ member });
  if (command === 'member.start') return messages.started({ member });
  if (command === 'member.stop' || command === 'member.kill') return messages.stopped({ member });
  return command === 'serverFile.write' && typeof path === 'string'
    ? messages.edited({ member, path })
    : messages.choseTo({ action: translate(action.text) });
}

export function undecided(
  state: DisplayText,
  candidates: readonly OperatorAction[],
  record: RunRecord,
): Finding {
  const listed = candidates.slice(-candidatesMax);
  return {
    candidates: listed,
    advice: null,
    sentence: composeOn(record.drill.engines[0], (translate) => {
      const steps = listed.map(
        ({ atMs, text }) => `${formatMinutes(atMs - (record.injectedAtMs ?? 0))} ${translate(text)}`,
      );
      return listed.length === 0
        ? messages.noStep({ state })
        : messages.severalSteps({ state, steps: steps.join(translate(messages.separator)) });
    }),
  };
}

const candidatesMax = 4;

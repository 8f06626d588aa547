/** How a run is presented. A drill's own briefing and question suggest the cause, so only guided runs get them. */

import { type DrillProgress, type LocalText, textIn } from '#api/drills/drills.ts';
import { isPlannedWork } from '#api/drills/incident-causes.ts';
import { drillMessages } from '#i18n/messages/drill.en.ts';
import { composeOn, localTextOn } from '../localize.ts';
import { decisionOf, type RunRequest } from './plan.ts';

type Presentation = Pick<RunRequest, 'drill' | 'unassisted' | 'surprise'>;

/** Whether the run starts with the notes of every surprise drill instead of its own. */
function hasSharedIntroduction({ drill, surprise = false }: Presentation): boolean {
  return surprise && drill.presentsAs.length > 0;
}

/** The drill's own notes, if the run started without them and the shared notes do not already say the same. */
export function withheldHandover(request: Presentation): LocalText | null {
  const { handover } = request.drill;
  if (handover === undefined || !hasSharedIntroduction(request)) return null;
  return textIn(sharedHandover(request.drill), 'en').includes(textIn(handover, 'en').trim())
    ? null
    : handover;
}

export function introduceRun(
  request: Presentation,
): Pick<
  DrillProgress,
  'drill' | 'title' | 'level' | 'mode' | 'briefing' | 'handover' | 'question' | 'isPlannedWork'
> {
  const { drill, unassisted = false, surprise = false } = request;
  const { id, title, level, mode, briefing, diagnosis } = drill;
  const handover = hasSharedIntroduction(request) ? sharedHandover(drill) : (drill.handover ?? null);
  const identity = surprise
    ? {
        drill: '',
        title: localTextOn(drill.engines[0], drillMessages.surpriseTitle),
        level: 0,
        mode: 'manual' as const,
      }
    : { drill: id, title, level, mode };
  // Planned work has no cause to conceal.
  if (isPlannedWork(diagnosis.answer))
    return {
      ...identity,
      briefing,
      handover,
      question: localTextOn(drill.engines[0], drillMessages.plannedMaintenance),
      isPlannedWork: true,
    };
  if (!unassisted && !surprise)
    return {
      ...identity,
      briefing,
      handover,
      question:
        decisionOf(request) === undefined
          ? diagnosis.question
          : localTextOn(drill.engines[0], drillMessages.decisionFollows),
    };
  const paragraphs = [drillMessages.onCallBriefing, ...(handover === null ? [] : [handover])];
  return {
    ...identity,
    briefing: composeOn(drill.engines[0], (translate) => paragraphs.map(translate).join('\n\n')),
    handover,
    question: localTextOn(drill.engines[0], drillMessages.onCallQuestion),
  };
}

function sharedHandover({ engines: [engine] }: RunRequest['drill']): LocalText {
  const notes = [
    drillMessages.sharedHandover,
    ...(engine === 'zookeeper' ? [drillMessages.proxyHandover] : []),
  ];
  return composeOn(engine, (translate) => notes.map(translate).join(' '));
}

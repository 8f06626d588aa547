/** Whether a drill can run on an operating system, and which of its steps can be typed there. */

import { type LocalText, textIn } from '#api/drills/drills.ts';
import { isFaultSupported } from '#api/faults/catalogue.ts';
import type { FaultKind } from '#api/faults/faults.ts';
import type { DisplayText } from '#i18n/message.ts';
import { drillMessages } from '#i18n/messages/drill.en.ts';
import { hasPosixShell } from './course/taught-commands.ts';
import type { Drill } from './drill-file.ts';
import { deleteLogsCommand } from './drill-steps.ts';
import { localTextOn } from './localize.ts';

/** Null if the drill can run on this `process.platform`. */
export function unavailableReason(drill: Drill, platform: string): DisplayText | null {
  const missing = [...drill.preparation, ...drill.method, ...drill.decoys]
    .flatMap((step): FaultKind[] => {
      if ('fault' in step) return [step.fault.kind];
      return 'command' in step && step.command === 'member.pause' ? ['pause'] : [];
    })
    .find((kind) => !isFaultSupported(kind, platform));
  // Windows has no file modes.
  if (platform === 'win32' && drill.method.some(changesPermissions))
    return drillMessages.unsupportedPlatform({
      system: 'Windows',
      fault: 'misconfigure setting=dataPermissions',
    });
  // Windows cannot delete a file that a server has open.
  if (
    platform === 'win32' &&
    drill.method.some((step) => 'command' in step && step.command === deleteLogsCommand.name)
  )
    return drillMessages.unsupportedPlatform({ system: 'Windows', fault: deleteLogsCommand.name });
  if (missing === undefined) return null;
  const system = platform === 'win32' ? 'Windows' : platform;
  return drillMessages.unsupportedPlatform({ system, fault: missing });
}

function changesPermissions(step: Drill['method'][number]): boolean {
  return 'fault' in step && step.fault.kind === 'misconfigure' && step.fault.setting === 'dataPermissions';
}

const posixCommand =
  /(?:^|`)(?:\w+\.sh\b|zk_(?:ask|log|conf|last|find|copy|stop|start|clear|check)\b|(?:cat|chmod|cp|diff|echo|for|grep|ls|mv|sed|tail)\s)/;

/** Without a POSIX shell, a hint that has a command gives way to the controls of the console, or to the solution. */
export function withTypableSteps(drill: Drill, platform: string): Drill {
  if (hasPosixShell(platform)) return drill;
  const isTypable = (text: LocalText) => !posixCommand.test(textIn(text, 'en'));
  const hintsOf = ({ hints, accepted }: Pick<Drill, 'hints' | 'accepted'>) => {
    if (hints.every(isTypable)) return hints;
    const steps = [
      ...hints.slice(0, -1).filter(isTypable).slice(-1),
      ...accepted.filter(isTypable).slice(0, 1),
    ];
    return [localTextOn(drill.engines[0], drillMessages.hintWithoutShell), ...steps];
  };
  const stepsOf = (steps: Drill['walkthrough']) =>
    steps.every(({ run = '' }) => isTypable(run)) ? steps : [];
  const { walkthrough, variation } = drill;
  return {
    ...drill,
    hints: hintsOf(drill),
    walkthrough: stepsOf(walkthrough),
    variation: variation && {
      ...variation,
      variants: variation.variants.map((variant) => ({
        ...variant,
        ...(variant.walkthrough && { walkthrough: stepsOf(variant.walkthrough) }),
        hints: hintsOf({ hints: variant.hints ?? drill.hints, accepted: variant.accepted ?? drill.accepted }),
      })),
    },
  };
}

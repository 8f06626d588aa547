/** The last requests of a finding, in the words of `muster requests`. */

import type { PathEvent } from '#api/faults/application-tests.ts';
import { operationNames } from '#base/request-kinds.ts';
import { shortPath } from '#features/practice/application-test/rules/evidence.ts';
import { operationText, resultText, singleLine } from '../shared/request-text.ts';

/** The kinds of a test, which also name its rounds, join an operation with its mode or its watch flag. */
const modes: Readonly<Record<string, string>> = {
  'create-container': 'container',
  'create-sequential': 'persistentSequential',
  'create-ephemeral': 'ephemeral',
  'create-ephemeral-sequential': 'ephemeralSequential',
};

/** The header and the rows. The times count from the start of the fault. */
export const requestRows = (events: readonly PathEvent[]): readonly (readonly string[])[] => [
  ['Time', 'Instance', 'Session', 'Operation', 'Path', 'Result'],
  ...events.map(({ offsetMs, instance, session, request, path, result, count }) => {
    const operation = operationNames.find((name) => name === request.split('-')[0]);
    return [
      `${offsetMs < 0 ? '' : '+'}${(offsetMs / 1_000).toFixed(1)} s`,
      String(instance ?? 'unknown'),
      session,
      operation === undefined
        ? '(session ended)'
        : operationText({ operation, watch: request.endsWith('-watch'), detail: modes[request] }),
      singleLine(shortPath(path)),
      operation === undefined ? 'deleted' : resultText(result === 'lost' ? 'noReply' : result, count),
    ];
  }),
];

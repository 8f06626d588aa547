/** Judges the command of a server's next start: its scripts, its Java, its flags and the files that they name. */

import { escapeControls } from '#base/command-text.ts';
import { secretRemover } from '#base/secrets.ts';
import { sizeText } from '#base/size-text.ts';
import type { DisplayText } from '#i18n/message.ts';
import { nextStartMessages as messages } from '#i18n/messages/next-start.en.ts';
import { restartMessages } from '#i18n/messages/restart.en.ts';
import {
  effectiveFlags,
  flagName,
  isSecurityFlag,
  lostSecurityFlags,
} from '../../repair-plan/start-check.ts';
import { parseSize } from '../input/documents.ts';
import type { Participant } from '../servers/ensemble.ts';
import {
  collected,
  collectedPaths,
  collectedWords,
  flagOf,
  heapBytesOf,
  isNextStartKnown,
  nextFlagOf,
  nextList,
  treeBytesOf,
} from '../servers/running-state.ts';
import { type Obstacles, obstaclesOfKind } from './obstacle.ts';

const { unsafe, untested, unavoidable } = obstaclesOfKind('configuration');

/** What an empty server needs. */
const heapBytesMin = 2 ** 25;

export const commandObstacles = (server: Participant): Obstacles =>
  [checkStartCommand, checkInputs, checkTrial, checkLostSecurity, checkAddedSecurity, checkHeap].flatMap(
    (check) => check(server),
  );

/** Describes the evidence on which the answer "yes" rests. */
export function basisOfYes(server: Participant, changes: readonly DisplayText[]): DisplayText {
  if (collected(server, 'trial') === 'passed')
    return nextList(server).length > 1 ? messages.basisWithoutPeers : messages.basisTried;
  if (changes.length > 0) return messages.basisUnderstood;
  return collected(server, 'nextStart') === 'launched' ? messages.basisUnchanged : messages.basisNotFollowed;
}

/** A script or a JVM can print a flag together with its password. */
const shownOutput = (text: string) => escapeControls(secretRemover([text]).fromText(text));

export const flagsIn = (server: Participant, list: 'jvmFlags' | 'nextFlags') =>
  effectiveFlags(collectedWords(server, list).map(escapeControls));

/** The JVM flags that the next start changes. There are none unless the next start is known. */
export function changedFlags(server: Participant) {
  const running = flagsIn(server, 'jvmFlags');
  const next = isNextStartKnown(server) ? flagsIn(server, 'nextFlags') : running;
  return {
    removed: running.filter((flag) => !next.includes(flag)),
    added: next.filter((flag) => !running.includes(flag)),
  };
}

function checkStartCommand(server: Participant): Obstacles {
  const units = collectedPaths(server, 'rejectedUnits');
  if (units !== undefined) return unsafe(messages.unitRejected({ units }));
  const failure = collected(server, 'startFailure');
  // A script may fail only because this server runs, so a person can still have it tried.
  if (failure !== undefined) {
    const describe = collected(server, 'launcher') === undefined ? messages.startFails : messages.scriptFails;
    return unavoidable(describe({ output: shownOutput(failure) }));
  }
  const unit = collected(server, 'reloadPending');
  return unit === undefined ? [] : untested(messages.reloadPending({ unit: escapeControls(unit) }));
}

function checkInputs(server: Participant): Obstacles {
  const unusable = collectedPaths(server, 'unusableFiles');
  if (unusable !== undefined) return unsafe(messages.unusableInputs({ files: unusable }));
  const port = collected(server, 'usedPort');
  if (port !== undefined)
    return unsafe(restartMessages.portInUse({ name: 'JMX', port: escapeControls(port) }));
  const unread = collectedPaths(server, 'unreadFiles');
  const changed = collectedPaths(server, 'untestedFiles');
  const unfollowed = collectedPaths(server, 'unfollowedFiles');
  const flags = collected(server, 'untriedFlags');
  const unseen = collectedPaths(server, 'unseenScripts');
  return [
    ...(unread ? untested(messages.unreadInputs({ files: unread })) : []),
    ...(changed ? untested(restartMessages.untestedFiles({ files: changed })) : []),
    ...(unfollowed ? untested(messages.unfollowedInputs({ files: unfollowed })) : []),
    ...(unseen
      ? untested(messages.unseenCommand({ files: unseen }), { isTriedByRestart: true, keepsAccess: true })
      : []),
    ...(flags ? untested(messages.untriedFlags({ flags: escapeControls(flags) })) : []),
  ];
}

/** A changed command is tried on an empty server. An unchanged one has no trial. */
function checkTrial(server: Participant): Obstacles {
  switch (collected(server, 'trial')) {
    case undefined:
    case 'passed':
      return [];
    case 'failed':
      return unsafe(messages.trialFailed({ output: shownOutput(collected(server, 'trialOutput') ?? '') }));
    case 'inconclusive':
      return untested(
        messages.trialInconclusive({ output: shownOutput(collected(server, 'trialOutput') ?? '') }),
      );
    case 'skipped':
      return untested(messages.trialSkipped);
    case 'noMemory':
      return untested(messages.trialNeedsMemory);
    default:
      return untested(messages.trialImpossible);
  }
}

/** The server would start, but an operator who has only lost a variable does not want it to. */
function checkLostSecurity(server: Participant): Obstacles {
  if (!isNextStartKnown(server)) return [];
  const isNowInConfiguration = (flag: string) =>
    server.settings.has(flagName(flag).replace('-Dzookeeper.', ''));
  const lost = lostSecurityFlags(flagsIn(server, 'jvmFlags'), flagsIn(server, 'nextFlags')).filter(
    (flag) => !isNowInConfiguration(flag),
  );
  return lost.length === 0
    ? []
    : unavoidable(messages.losesSecurity({ flags: lost.map(flagName).join(' ') }));
}

/** The collection describes the files of these flags, and `securityObstacles` and `changeObstacles` judge them. */
const judgedSecurityFlag = /login\.config=|\.ssl\.quorum\.|\.(?:key|trust)Store\./;
/** A further login takes none away, and ZooKeeper only logs a mistake in it. */
const loginFlag = /\.superDigest=|\.authProvider\./;

/** The trial gets no such flag. For example, `enforce.auth.enabled` without a scheme keeps a server from starting. */
function checkAddedSecurity(server: Participant): Obstacles {
  const { added, removed } = changedFlags(server);
  const isFurtherLogin = (flag: string) =>
    loginFlag.test(flag) && !removed.map(flagName).includes(flagName(flag));
  const flags = added.filter(
    (flag) => isSecurityFlag(flag) && !judgedSecurityFlag.test(flag) && !isFurtherLogin(flag),
  );
  return flags.length === 0
    ? []
    : untested(messages.untriedSecurity({ flags: flags.map(flagName).join(' ') }));
}

function checkHeap(server: Participant): Obstacles {
  const isUnchanged = ['-Xms', '-Xmx'].every(
    (it) => flagOf(server, 'jvmFlags', it) === nextFlagOf(server, it),
  );
  if (isUnchanged) return [];
  const memory = 1024 * Number(collected(server, 'memoryKiB'));
  const initial = parseSize(nextFlagOf(server, '-Xms') ?? '0');
  const maximum = nextFlagOf(server, '-Xmx');
  // Without the flag, the JVM takes a quarter of the memory, and at least the initial size.
  const heap = maximum === undefined ? Math.max(initial, memory / 4) : parseSize(maximum);
  const forTree = heap >= heapBytesOf(server) ? 0 : 1.5 * treeBytesOf(server) + heapBytesMin;
  const needed = Math.max(initial, forTree);
  if (heap < needed)
    return unsafe(restartMessages.smallHeap({ heap: sizeText(heap), needed: sizeText(needed) }));
  return heap > memory
    ? unsafe(restartMessages.largeHeap({ heap: sizeText(heap), memory: sizeText(memory) }))
    : [];
}

/** What each kind of fault does to its members, as the subject of an account. */

import type { Fault } from '#api/faults/faults.ts';
import { unreachable } from '#base/assert.ts';
import { durationText } from '#base/duration-text.ts';
import { released } from '#base/released-names.ts';
import { sizeText } from '#base/size-text.ts';
import type { DisplayText } from '#i18n/message.ts';
import { accountCausesMessages as messages } from '#i18n/messages/account-causes.en.ts';
import { clientRecoveryMessages } from '#i18n/messages/client-recovery.en.ts';

const deletions = {
  directory: messages.lostDirectory,
  database: messages.lostDirectory,
  snapshots: messages.lostSnapshots,
  newestLog: messages.lostNewestLog,
};

const misconfigurations = {
  peerAddresses: messages.wrongPeers,
  peerNames: messages.wrongPeers,
  ownAddress: messages.wrongAddress,
  ownServerLine: messages.wrongServerList,
  serverList: messages.wrongServerList,
  memberId: messages.wrongId,
  dataFolder: messages.wrongFolder,
  dataPermissions: messages.readOnlyFolder,
  heapSize: messages.wrongHeap,
};

const loads = {
  retryStorm: messages.loadRetries,
  watchStorm: messages.loadWatches,
  largeZnodes: messages.loadLarge,
  holdConnections: messages.loadConnections,
  growTree: messages.loadGrowth,
  publish: messages.loadPublish,
  deleteTree: messages.loadDeletion,
};

/** Lower case and without a period. `who` names the `count` members, or the client. */
export function faultEffect(fault: Fault, who: DisplayText, count = 1): DisplayText {
  switch (fault.kind) {
    case 'kill':
      return messages.killed({ who, count });
    case 'stop':
      return messages.stopped({ who, count });
    case 'pause':
      return messages.paused({ who, count });
    case 'starve':
      return messages.starved({ who, percent: Math.round(100 * fault.cpuShare) });
    case 'crashAt':
      return messages.willCrash({ who });
    case 'partition':
      return messages.isolated({ who, count });
    case released.fault.oneWayPartition:
      return (fault.direction === 'to' ? messages.cannotReceive : messages.cannotSend)({ who });
    case released.fault.partialPartition:
      return messages.partlyCut({ who });
    case 'delayLinks':
      return messages.slowLinks({ who, delay: durationText(fault.delayMs) });
    case 'unreliableLinks':
      return messages.lossyLinks({ who, percent: Math.round(100 * fault.loss) });
    case 'throttleLinks':
      return messages.narrowLinks({ who, size: sizeText(fault.bytesPerSecond) });
    case 'breakConnections':
      return (fault.how === 'reset' ? messages.connectionsReset : messages.connectionsHalfOpen)({ who });
    case 'clientLinks':
      return fault.how === 'cut'
        ? messages.clientsCut({ who })
        : messages.clientsDelayed({ who, delay: durationText(fault.delayMs) });
    case 'client':
      return fault.path === '/'
        ? clientRecoveryMessages[fault.how]({ client: who })
        : clientRecoveryMessages.loseReplyIn({ client: who, path: fault.path });
    case 'slowDisk':
      return messages.slowDisk({ who, delay: durationText(fault.delayMs) });
    case 'writeErrors':
      return (fault.how === 'full' ? messages.diskFull : messages.diskFailing)({ who });
    case released.fault.tornWrite:
      return messages.tornWrite({ who });
    case 'flipBits':
      return (fault.part.endsWith('Epoch') ? messages.wrongEpoch : messages.corrupted)({ who });
    case released.fault.ignoreFsync:
      return messages.ignoresFsync({ who });
    case 'deleteFiles':
      return deletions[fault.what]({ who });
    case 'skewClock':
      return messages.wrongClock({ who });
    case 'misconfigure':
      return fault.what === 'property' || fault.what === 'systemProperty'
        ? messages.wrongProperty({ who, name: fault.name, value: String(fault.value) })
        : misconfigurations[fault.what]({ who });
    case released.fault.addInvalidMember:
      return (
        fault.how === released.invalidMember.duplicate ? messages.addedTwice : messages.addedUnreachable
      )({ who });
    case released.fault.startRemovedMember:
      return messages.removedRunning({ who });
    case released.fault.disruptApply:
      return (fault.how === 'stall' ? messages.applyStalled : messages.applySkipped)({ who });
    case 'load':
      return loads[fault.how]({
        who,
        path: fault.path,
        clients: fault.clients,
        size: sizeText(fault.sizeBytes),
      });
    default:
      return unreachable(fault);
  }
}

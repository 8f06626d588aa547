/** What each kind of fault does to its members, as the subject of an account. */

import type { Fault } from '#api/faults/faults.ts';
import { unreachable } from '#base/assert.ts';
import { durationText } from '#base/duration-text.ts';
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
    case 'oneWayPartition':
      return (fault.direction === 'to' ? messages.cannotReceive : messages.cannotSend)({ who });
    case 'partialPartition':
      return messages.partlyCut({ who });
    case 'delayLinks':
      return messages.slowLinks({ who, delay: durationText(fault.delayMs) });
    case 'unreliableLinks':
      return messages.lossyLinks({ who, percent: Math.round(100 * fault.loss) });
    case 'throttleLinks':
      return messages.narrowLinks({ who, size: sizeText(fault.bytesPerSecond) });
    case 'breakConnections':
      return (fault.mode === 'reset' ? messages.connectionsReset : messages.connectionsHalfOpen)({ who });
    case 'clientLinks':
      return fault.mode === 'cut'
        ? messages.clientsCut({ who })
        : messages.clientsDelayed({ who, delay: durationText(fault.delayMs) });
    case 'client':
      return fault.path === '/'
        ? clientRecoveryMessages[fault.mode]({ client: who })
        : clientRecoveryMessages.loseReplyIn({ client: who, path: fault.path });
    case 'slowDisk':
      return messages.slowDisk({ who, delay: durationText(fault.delayMs) });
    case 'writeErrors':
      return (fault.mode === 'full' ? messages.diskFull : messages.diskFailing)({ who });
    case 'tornWrite':
      return messages.tornWrite({ who });
    case 'flipBits':
      return (fault.part.endsWith('Epoch') ? messages.wrongEpoch : messages.corrupted)({ who });
    case 'ignoreFsync':
      return messages.ignoresFsync({ who });
    case 'deleteFiles':
      return deletions[fault.files]({ who });
    case 'skewClock':
      return messages.wrongClock({ who });
    case 'misconfigure':
      return fault.setting === 'property' || fault.setting === 'systemProperty'
        ? messages.wrongProperty({ who, name: fault.name, value: String(fault.value) })
        : misconfigurations[fault.setting]({ who });
    case 'addInvalidMember':
      return (fault.mode === 'duplicate' ? messages.addedTwice : messages.addedUnreachable)({ who });
    case 'startRemovedMember':
      return messages.removedRunning({ who });
    case 'disruptApply':
      return (fault.mode === 'stall' ? messages.applyStalled : messages.applySkipped)({ who });
    case 'load':
      return loads[fault.mode]({
        who,
        path: fault.path,
        clients: fault.clients,
        size: sizeText(fault.sizeBytes),
      });
    default:
      return unreachable(fault);
  }
}

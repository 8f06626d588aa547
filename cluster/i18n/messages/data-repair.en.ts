/** English messages about what a repair owes to clients: their writes, their connections and the import of a history. */
import { defineMessages } from '../message.ts';

export const dataRepairMessages = defineMessages('dataRepair', {
  electedWithout:
    'The quorum of {source} was elected without the last transactions of {servers}, and keeps serving. No client has seen them succeed, unless a voter has lost data in a way that its files do not show, as after the restore of a disk image.',
  startWithout:
    'The quorum is formed around {source}, which has the history of the last leader. The others then join one at a time.',
  proposalsLeftOut: {
    one: 'One transaction of {servers} is left out ({zxids}). Nothing shows that it was committed. It is saved in {path}.',
    other:
      '{count} transactions of {servers} are left out ({zxids}). Nothing shows that they were committed. They are saved in {path}.',
  },
  leftOut: {
    one: 'One transaction of {servers} is left out ({zxids}). It is saved in {path}.',
    other: '{count} transactions of {servers} are left out ({zxids}). They are saved in {path}.',
  },
  partlyLeftOut: {
    one: 'One transaction of {servers} is left out, apart from any change that was imported ({zxids}). It is saved in {path}.',
    other:
      '{count} transactions of {servers} are left out, apart from the changes that were imported ({zxids}). They are saved in {path}.',
  },
  imported: {
    one: 'The change in one transaction of {servers} is in service under a new zxid ({zxids}). The original is saved in {path}.',
    other:
      'The changes in {count} transactions of {servers} are in service under new zxids ({zxids}). The originals are saved in {path}.',
  },
  earlierCopy: 'an earlier copy',
  aVoter: 'a voter',
  seen: 'A client has seen at least one of them, so it was committed.',
  outlasted:
    'Their leader kept proposing for longer than `syncLimit` allows without a quorum, so clients have probably seen them succeed.',
  doubtedBefore: 'An earlier run has found signs that clients have seen them succeed.',
  noMajority: 'The evidence has no majority of logs without them, so clients may have seen them succeed.',
  unsynced:
    'Clients may have seen them succeed, because with `forceSync=no`, {servers} can lose acknowledged writes in a power cut.',
  restoredLog:
    'Clients may have seen them succeed, because the log of {servers} has gone back to an earlier state.',
  missingLog:
    'Clients may have seen them succeed, because the log of {servers} from that time is cut, damaged or missing.',
  clientsStillRefused:
    'An earlier quorum had reached zxid {zxid}, and this one refuses a client that has seen a higher zxid than its own. You must restart the clients that were running then.',
  clientsStayRefused:
    'Clients that have seen the missing transactions stay refused until you restart the clients.',
  importNeedsLogin:
    'The import needs a login, because the ACLs of znodes such as {paths} allow it only to {identities}.',
  importNeedsSuperuser:
    'The import needs the login of the superuser, because the ACLs of znodes such as {paths} allow it to nobody.',
  serversNeedLogin: 'The import needs a login, because the servers reject clients without one.',
  giveLogin:
    'Save a connection with such a login, as with `muster connect HOST:PORT --name NAME --digest USER --save-only`, and repeat this command with `--connection NAME`.',
  giveLoginInConsole:
    'Save a connection with such a login and with these hosts, and open it. Then collect again.',
  continueWithoutLogin:
    'If you try again without that login, Muster restores the service, and the import waits for it.',
  importWaits: 'Every server is serving, but the changes of the other history have not been imported.',
  unfinishedRepair:
    'A repair that began at {time} has not finished, so the servers may lack writes that it has saved in {folder} on {computer}.',
  finishRepair:
    'Continue it on that computer. Otherwise, add its evidence, or a copy of the `version-2.before-TIME` folders of the servers, as earlier evidence.',
  notMarked:
    'Muster could not record on {server} that this repair is unfinished, so another computer may not notice that. {problem}',
  markerRemains:
    'Muster could not remove `{file}` from the `dataDir` of {server}. Remove it, or a later run will report this repair as unfinished. {problem}',
  noElectionListener:
    'The process of {servers} is serving, but does not listen on its election port, so {waiting} cannot join. A restart of {waiting} would not help.',
  restartLeaderForListener:
    'Check that no other program has that port, and restart the leader, {server}. Clients wait for a few seconds while the servers elect a new one.',
  restartForListener:
    'Check that no other program has that port, and restart {servers}, one at a time. Clients may have to wait for an election.',
  forcingSnapshots: 'Forcing snapshots: {done} of {total} transactions',
  snapshotCost:
    'For this, Muster commits {total} transactions that change no znode. They can take several minutes, and clients have slower writes meanwhile.',
});

/** English messages about what a repair owes to clients: their writes, their connections and the import of a history. */
import { defineMessages } from '../message.ts';

export const dataRepairMessages = defineMessages('dataRepair', {
  electedWithout:
    'The quorum of {source} was elected without the last transactions of {servers}, and keeps serving. No client has seen them succeed, unless a voter has lost data in a way that its files do not show, as after the restore of a disk image.',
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

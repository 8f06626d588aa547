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
});

/** English messages about what a repair owes to clients: their writes, their connections and the import of a history. */
import { defineMessages } from '../message.ts';

export const dataRepairMessages = defineMessages('dataRepair', {
  electedWithout:
    'The quorum of {source} was elected without the last transactions of {servers}, and keeps serving. No client has seen them succeed, unless a voter has lost data in a way that its files do not show, as after the restore of a disk image.',
});

/** English reasons why the evidence does not show all the data of a server. */
import { defineMessages } from '../message.ts';

export const collectionMessages = defineMessages('collection', {
  truncated:
    '{archive} is incomplete, because the collection or its transfer was interrupted. Collect it again.',
  withoutData:
    '{archive} was collected without the data files. Collect it again with `muster collect --with-data`.',
  incomplete: '{archive} lacks data. Correct what the script reported, and collect it again: {problem}',
  notReached: 'The collection of {archive} has failed. Restore access to that server, and collect it again.',
  unknownFolder: '{archive} does not show where {setting} is. Collect it again with {config} or {option}.',
  wrongFolder:
    '{archive} was collected from {path}, but {setting} is {configured} in the configuration. Collect it again without {option}, or name the right configuration with {config}.',
  missingFolder:
    '{archive} shows that {path} does not exist. Mount its volume, correct {setting}, or create the folder if the server has no data. Then collect it again.',
  unconfirmedFolder:
    'No configuration or file in {archive} shows that {setting} is {path}. Collect it again with {config}, or name the right folder with {option}.',
  renamedFile:
    '{archive} lacks {file}, which may hold data that was renamed or moved. Move it back, or out of the data folder if it is obsolete. Then collect the server again.',
  unreadFile: '{archive} lists {file}, but that file was removed or was not read. Collect the server again.',
  renamedFolder:
    '{folder} holds data that its server does not read. Rename it back to version-2, or omit it from the evidence if it is obsolete.',
  partialCopy:
    '{folder} may be only a part of the data, because dataDir and dataLogDir can be separate folders. Collect the server with `muster collect --with-data`.',
  notServed:
    'The server reports {served} znodes at zxid {zxid}, but its files give {stored}, so they do not show what it serves. Find out which of its files were added or replaced since its start, and move those out of the data folder.',
  notLoaded:
    'Releases before 3.6 do not load a renamed file, so its files do not show its tree. On its host, set the file aside where Muster can compare it: `{command}`',
  otherTree:
    'Its tree differs from that of another server at the same zxid, for example at {paths}, and the files do not show which is right. Read these znodes on each server, and write the right values again.',
});

/** English messages about copies that were left in a data folder, such as `version-2.bak`. */
export const leftoverMessages = defineMessages('leftover', {
  obsolete: '{path} on {server} is obsolete: it has no committed write that the servers lack.',
  foreign: '{path} on {server} is not data of this ensemble, so it is ignored.',
  witness:
    '{path} on {server} shows that the last writes of a server were committed, so the repair includes it.',
  needed: {
    one: '{path} on {server} has one write that no server has, so the repair includes it.',
    other: '{path} on {server} has {count} writes that no server has, so the repair includes it.',
  },
  proposals:
    '{path} on {server} has proposals that the servers lack. Nothing shows that they were committed.',
  continuedWithout: {
    one: '{path} on {server} has one write that the servers have continued without. Muster compares it once they all serve.',
    other:
      '{path} on {server} has {count} writes that the servers have continued without. Muster compares them once the servers all serve.',
  },
});

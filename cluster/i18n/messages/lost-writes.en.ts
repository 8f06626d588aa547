/** The acknowledged writes that a recovery or a restore would lose, or has lost. */
import { defineMessages } from '../message.ts';

export const lostWritesMessages = defineMessages('lostWrites', {
  wouldLose: {
    one: '1 acknowledged write would be lost.',
    other: '{count} acknowledged writes would be lost.',
  },
  wouldLoseAtLeast: {
    one: 'At least 1 acknowledged write would be lost.',
    other: 'At least {count} acknowledged writes would be lost.',
  },
  wouldLoseNone: 'No acknowledged write would be lost.',
  wouldLoseUnknown: 'No recorded write would be lost, but others may be.',
  lost: { one: '1 acknowledged write was lost.', other: '{count} acknowledged writes were lost.' },
  lostAtLeast: {
    one: 'At least 1 acknowledged write was lost.',
    other: 'At least {count} acknowledged writes were lost.',
  },
  lostNone: 'No acknowledged write was lost.',
  lostUnknown: 'No recorded write was lost, but others may be.',
  partOfValue: '{text}… ({bytes} bytes)',

  stillServing: 'The ensemble is serving, so writes that follow this list can be lost too.',
  unknownOrigin: 'The file does not say which ensemble it comes from, so it may also lack earlier writes.',
  partlyRestored:
    'Muster does not know which writes an earlier restore of a subtree has undone, so it lists none of the writes that the restore could have undone.',
  tooManyZnodes: 'The restore changes more znodes than its preview lists, and their writes are not counted.',
  unobservedClients:
    "ZooKeeper had sessions that Muster did not see, such as those of clients at a server's own port.",
});

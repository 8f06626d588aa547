/** Decides whether an error that any program can log concerns ZooKeeper. */
import type { Entry } from '../input/evidence.ts';
import { foreignFrame } from '../input/writers.ts';
import { cached } from '../servers/cached.ts';
import type { Participant } from '../servers/ensemble.ts';

const serverFrame = /\bat org\.apache\.zookeeper\.server\./;
const serverThread =
  /SyncThread|QuorumPeer|CommitProc|LearnerHandler|NIOWorkerThread|NIOServerCxn|ProcessThread|Snapshot Thread/;
const foreignLogger = /\((?:kafka|org\.apache\.(?!zookeeper))[\w.$]+\)/;
/** A start script names the folder that it could not write. */
const serverFile = /zookeeper\.server\.|\/myid\b|^(?:[^\s:]+|.*EACCES): .*\/zookeeper\b/;

const serverFiles = cached(
  ({ streams }: Participant) =>
    new Set(streams.flatMap(({ file, writer }) => (writer === 'client' ? [] : [file]))),
);

export function isFromServer({ text, file }: Entry, reporter: Participant): boolean {
  if (serverFrame.test(text)) return true;
  if (foreignFrame.test(text) || foreignLogger.test(text)) return false;
  if (serverThread.test(text) || serverFile.test(text)) return true;
  return reporter.isServer && serverFiles(reporter).has(file);
}

/** A leader has one such thread for each follower, whatever the error is. */
export const isAboutFollower = ({ text }: Entry): boolean => text.includes('LearnerHandler');

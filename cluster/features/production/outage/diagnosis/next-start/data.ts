/** Checks that the files of a running server load, and give the tree that it serves. */
import { epochOf } from '#api/history/log-ranges.ts';
import { escapeControls } from '#base/command-text.ts';
import { clientFrameBytesMax } from '#base/limits.ts';
import { joinText } from '#i18n/message.ts';
import { restartMessages as messages } from '#i18n/messages/restart.en.ts';
import { unknownReasons } from '#zookeeper-files/input/data-state.ts';
import type { Participant } from '../servers/ensemble.ts';
import { deletedFilesEvidence } from '../servers/memory.ts';
import { dataOf, documentsOf, statusOf } from '../servers/queries.ts';
import { isNextStartKnown, maxBufferOf, nextFlagOf } from '../servers/running-state.ts';
import { type Obstacles, obstaclesOfKind } from './obstacle.ts';

const { unsafe, unknown, untested } = obstaclesOfKind('data');

export function dataObstacles(server: Participant): Obstacles {
  const data = dataOf(server);
  const [detail] = [
    ...documentsOf(server, 'damage').flatMap(({ name, evidence }) =>
      /Epoch$|^myid$/.test(name) ? [] : `${name}: ${evidence.text}`,
    ),
    ...deletedFilesEvidence(server).map(({ text }) => text),
    ...(data?.isLoadable === false ? [data.wrongTree?.text ?? 'a file is in the wrong folder'] : []),
  ];
  if (detail !== undefined)
    return unsafe(messages.dataUnusable({ detail: escapeControls(detail) }), { needsRecovery: true });
  if (data === null) {
    const reasons = documentsOf(server, 'data').flatMap(({ state }) => unknownReasons(state));
    return unknown(messages.dataUnknown({ reason: joinText(reasons, ' ') }));
  }
  const file = data.invalidFiles.find((name) => name.startsWith('log.'));
  if (file !== undefined) return unsafe(messages.emptyLog({ file: escapeControls(file) }));
  const limit = isNextStartKnown(server)
    ? Number(nextFlagOf(server, '-Djute.maxbuffer=')) || clientFrameBytesMax
    : maxBufferOf(server);
  if (data.oversized && data.oversized.bytes > limit)
    return unsafe(messages.oversized({ bytes: data.oversized.bytes }));
  // The scan reports only the records above the default limit.
  if (limit < Math.min(clientFrameBytesMax, maxBufferOf(server)))
    return untested(messages.untestedSetting({ line: `-Djute.maxbuffer=${limit}` }));
  return [];
}

/** A follower reports the zxid of an earlier epoch until the first write, so the epoch is taken from the leader. */
export function epochObstacles(server: Participant, leader: Participant | undefined): Obstacles {
  const [epochs, zxid] = [dataOf(server)?.epochs, leader && statusOf(leader)?.zxid];
  if (epochs === undefined || !zxid) return [];
  const epoch = epochOf(zxid);
  return epochs.needRepair || epochs.accepted > epoch ? unsafe(messages.wrongEpochs({ epoch })) : [];
}

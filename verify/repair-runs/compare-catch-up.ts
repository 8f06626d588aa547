/** Compares the entries that a restarted member is said to have missed with its files and the leader's log. */

import { setTimeout as sleep } from 'node:timers/promises';
import type { CommandInput, CommandName, CommandOutput } from '#api/commands.ts';
import { clipRanges, countIndexes } from '#api/history/log-ranges.ts';

const waitMs = 250;
const waitsMax = 40;

export type Send = <Name extends CommandName>(
  name: Name,
  input: CommandInput<Name>,
) => Promise<CommandOutput<Name>>;

/**
 * Call before the member starts, and call the result when it has rejoined. Writes continue meanwhile, so the two
 * moments give a range. Returns null if there is no leader or the member has no readable log.
 */
export async function measureCatchUp(send: Send, member: number): Promise<(() => Promise<string>) | null> {
  const directory = (await send('recovery.inspect', {})).members.find(
    (it) => it.member === member,
  )?.directory;
  const last =
    directory?.kind === 'readable'
      ? directory.last.index
      : Number(directory?.kind === 'server' && directory.lastZxid);
  const { leader, health } = await send('ensemble.read', {});
  if (leader === null || health.level !== 'degraded' || last === 0) return null;
  const missing = async () => {
    const { files, commit } = await send('log.read', { member: leader, from: null, count: 1 });
    return countIndexes(
      clipRanges(files?.ranges ?? [{ from: 1, to: commit }], { from: last + 1, to: commit }),
    );
  };
  const counted = async (verbs: string) => {
    const sentences = (await send('account.list', { run: null })).flatMap(({ account }) =>
      account.events.flatMap(({ kind, text }) => (kind === 'data' ? text : [])),
    );
    const pattern = new RegExp(`^Member ${member} (?:${verbs})\\D*(\\d+)`);
    return sentences.reduce((sum, sentence) => sum + Number(pattern.exec(String(sentence))?.[1] ?? 0), 0);
  };
  const [least, before] = [await missing(), await counted('received|had missed')];
  return async () => {
    // The logs of ZooKeeper servers are read in the background, and the account says so meanwhile.
    const isChanging = async () => (await send('account.list', { run: null })).at(-1)?.account.isChanging;
    let waits = 0;
    while (waits < waitsMax && (await counted('received|had missed')) === before && (await isChanging())) {
      waits += 1;
      await sleep(waitMs);
    }
    const reported = (await counted('received|had missed')) - before;
    const most = (await missing()) + (await counted('discarded'));
    const line = `member ${member} missed ${reported} entries, and ${least} to ${most} according to the files (read after ${waits * waitMs} ms)`;
    if (reported < least || reported > most) throw new Error(line);
    return line;
  };
}

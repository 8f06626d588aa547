/**
 * Detects ZooKeeper servers with different trees from the zxid and the znode count in `srvr`. Servers are not
 * polled at the same instant, and `srvr` does not read the two values atomically, so one poll proves nothing.
 */

export interface CountSample {
  readonly member: number;
  readonly zxid: number;
  readonly znodes: number;
  readonly atMs: number;
}

export interface CountHistory {
  /** The recent samples of each serving member, oldest first. */
  readonly samples: ReadonlyMap<number, readonly CountSample[]>;
  /** Pairs of members with different trees. A pair remains until its counts are equal or a member stops serving. */
  readonly differing: ReadonlySet<string>;
}

export const noCounts: CountHistory = { samples: new Map(), differing: new Set() };
export const countSamplesMax = 5;
const contradictionsMin = 2;

/** `latest` has one sample for each serving member. */
export function recordCounts(before: CountHistory, latest: readonly CountSample[]): CountHistory {
  const samples = new Map(
    latest.map((sample) => {
      const earlier = (before.samples.get(sample.member) ?? []).filter(({ atMs }) => atMs !== sample.atMs);
      return [sample.member, [...earlier, sample].slice(-countSamplesMax)];
    }),
  );
  const differing = new Set<string>();
  for (const a of latest) {
    for (const b of latest.filter(({ member, znodes }) => member > a.member && znodes !== a.znodes)) {
      const pair = `${a.member} ${b.member}`;
      const [ofA = [], ofB = []] = [samples.get(a.member), samples.get(b.member)];
      if (before.differing.has(pair) || (contradicts(ofA, ofB) && contradicts(ofB, ofA))) differing.add(pair);
    }
  }
  return { samples, differing };
}

/** The latest count of each serving member if any trees differ; otherwise null. */
export function differingCounts({ samples, differing }: CountHistory) {
  if (differing.size === 0) return null;
  return [...samples].map(([member, recent]) => ({ member, znodes: recent.at(-1)?.znodes ?? 0 }));
}

/**
 * Compares each sample with the other member's samples just before and after its zxid. Every transaction
 * between those two is allowed to have added or removed a znode.
 */
function contradicts(samples: readonly CountSample[], others: readonly CountSample[]): boolean {
  if (samples.some((a) => others.some((b) => a.zxid === b.zxid && a.znodes === b.znodes))) return false;
  const contradictions = samples.filter(({ zxid, znodes }) => {
    const from = others.findLast((other) => other.zxid <= zxid);
    const to = others.find((other) => other.zxid >= zxid);
    if (from === undefined || to === undefined) return false;
    const transactions = to.zxid - from.zxid;
    return (
      znodes < Math.min(from.znodes, to.znodes) - transactions ||
      znodes > Math.max(from.znodes, to.znodes) + transactions
    );
  });
  return contradictions.length >= contradictionsMin;
}

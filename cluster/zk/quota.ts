/**
 * Quotas (`Quotas`, `StatsTrack`, `DataTree.updateQuotaStat`, `ZooKeeperServer.checkQuota`): clients write
 * the limits of `/a` to `/zookeeper/quota/a/zookeeper_limits`, and beside them the store keeps count in
 * `zookeeper_stats`. The znodes there are all there is: no index that would have to follow them.
 */
import { quotaRefusalNamesMax } from '../base/limits.ts';
import { quotaPath } from '../base/path.ts';
import { decodeUtf8, encodeUtf8 } from '../base/utf8.ts';
import type { Tree } from './tree.ts';
import type { WriteContext } from './write-context.ts';
import type { Znode } from './znode.ts';

/** What a write adds below a quota. */
export interface Growth {
  readonly znodes: number;
  readonly bytes: number;
}

/** All quotas below one znode of the first level, added up as `QuotaMetricsUtils` does: -1 is no limit. */
export interface QuotaTotals {
  countLimit: number;
  bytesLimit: number;
  countUsage: number;
  bytesUsage: number;
  /** Writes refused since this member leads. */
  refused: number;
}

const limitsName = '/zookeeper_limits';
const usageName = '/zookeeper_stats';

/** Where the limits of the nearest znode with any lie, from `path` itself upwards; null without one. */
export function quotaAbove(tree: Tree, path: string): string | null {
  if (!tree.hasQuotas) return null;
  let nearest: string | null = null;
  for (let end = path.indexOf('/', 1); ; end = path.indexOf('/', end + 1)) {
    const place = quotaPath + (end === -1 ? path : path.slice(0, end));
    if (tree.get(place) === undefined) return nearest;
    if (tree.get(place + limitsName) !== undefined) nearest = place;
    if (end === -1) return nearest;
  }
}

/** Whether a hard limit refuses a write that grows the tree so. Whoever is over a limit is noted for the log. */
export function refusesGrowth(
  { tree, ignoresQuotas = false }: Pick<WriteContext, 'tree' | 'ignoresQuotas'>,
  quota: string,
  growth: Growth,
): boolean {
  const exceeded = exceededLimit(tree, quota, growth);
  if (exceeded !== 'none') tree.overQuota = quota.slice(quotaPath.length);
  const refused = exceeded === 'hard' && !ignoresQuotas;
  if (refused) noteRefusal(tree, topNameOf(quota));
  return refused;
}

function noteRefusal({ quotaRefusals }: Tree, name: string): void {
  const before = quotaRefusals.get(name);
  if (before === undefined && quotaRefusals.size === quotaRefusalNamesMax) return;
  quotaRefusals.set(name, (before ?? 0) + 1);
}

/** A soft limit only counts where there is no hard one. */
function exceededLimit(tree: Tree, quota: string, growth: Growth): 'none' | 'soft' | 'hard' {
  const limits = readTrack(tree.get(quota + limitsName));
  const usage = tree.get(quota + usageName);
  if (usage === undefined) return 'none';
  const used = readTrack(usage);
  const checks = [
    { grows: growth.znodes, used: used('count'), hard: limits('countHardLimit'), soft: limits('count') },
    { grows: growth.bytes, used: used('bytes'), hard: limits('byteHardLimit'), soft: limits('bytes') },
  ];
  let exceeded: 'none' | 'soft' = 'none';
  for (const { grows, used: before, hard, soft } of checks) {
    const limit = hard > -1 ? hard : soft;
    if (grows === 0 || limit === -1 || before + grows <= limit) continue;
    if (hard > -1) return 'hard';
    exceeded = 'soft';
  }
  return exceeded;
}

/** Keeps count of what was written. Watchers and the znode's Stat are not told, but for the length. */
export function countGrowth(tree: Tree, quota: string, growth: Growth): void {
  const usage = tree.get(quota + usageName);
  if (usage === undefined) return;
  const used = readTrack(usage);
  writeUsage(tree, usage, {
    znodes: used('count') + growth.znodes,
    bytes: used('bytes') + growth.bytes,
  });
}

/** A znode was created: if it is to hold a count, everything below is counted (`updateQuotaForPath`). */
export function countAnew(tree: Tree, path: string): void {
  if (!path.endsWith(usageName) || !path.startsWith(`${quotaPath}/`)) return;
  const usage = tree.get(path);
  const subject = tree.get(path.slice(quotaPath.length, -usageName.length));
  if (usage === undefined) return;
  writeUsage(tree, usage, {
    znodes: subject === undefined ? 0 : subject.znodesBelow + 1,
    bytes: subject === undefined ? 0 : subject.bytesBelow + subject.dataLength,
  });
}

/** Counts for every quota of a tree that came as a whole: what it says may be of more than came. */
export function countAllAnew(tree: Tree): void {
  for (const path of quotaZnodes(tree)) countAnew(tree, path);
}

function* quotaZnodes(tree: Tree): Iterable<string> {
  const paths = [quotaPath];
  // Grows as it goes: every znode below the first.
  for (const path of paths) {
    yield path;
    for (const name of tree.get(path)?.childNames() ?? []) paths.push(`${path}/${name}`);
  }
}

/** By the name of the znode of the first level that the quotas are for, or are below of. */
export function quotaTotals(tree: Tree): ReadonlyMap<string, QuotaTotals> {
  const totals = new Map<string, QuotaTotals>();
  for (const path of quotaZnodes(tree)) {
    const isLimit = path.endsWith(limitsName);
    if (!isLimit && !path.endsWith(usageName)) continue;
    const name = topNameOf(path);
    const sums = totals.get(name) ?? {
      countLimit: 0,
      bytesLimit: 0,
      countUsage: 0,
      bytesUsage: 0,
      refused: tree.quotaRefusals.get(name) ?? 0,
    };
    totals.set(name, sums);
    const track = readTrack(tree.get(path));
    if (isLimit) {
      sums.countLimit += track('countHardLimit') > -1 ? track('countHardLimit') : track('count');
      sums.bytesLimit += track('byteHardLimit') > -1 ? track('byteHardLimit') : track('bytes');
    } else {
      sums.countUsage += track('count');
      sums.bytesUsage += track('bytes');
    }
  }
  return totals;
}

function topNameOf(quota: string): string {
  return quota.split('/', 4)[3] ?? '';
}

function writeUsage(tree: Tree, usage: Znode, { znodes, bytes }: Growth): void {
  const { version, mzxid: zxid, mtimeMs: timeMs } = usage;
  const data = encodeUtf8(`count=${znodes},bytes=${bytes}`);
  tree.setData(usage, { data, version }, { zxid, timeMs });
}

/** `key=number` pairs between commas or semicolons, in all forms since 3.4. A key that is not there says -1: no limit. */
function readTrack(znode: Znode | undefined): (key: string) => number {
  const text = `,${decodeUtf8(znode?.data ?? null)}`.replaceAll(';', ',');
  return (key) => {
    const at = text.lastIndexOf(`,${key}=`);
    const value = at === -1 ? -1 : Number.parseInt(text.slice(at + key.length + 2), 10);
    return Number.isSafeInteger(value) ? value : -1;
  };
}

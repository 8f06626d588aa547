/**
 * Quotas (`Quotas`, `StatsTrack`, `DataTree.updateQuotaStat`, `ZooKeeperServer.checkQuota`). Clients write
 * the limits for `/a` to `/zookeeper/quota/a/zookeeper_limits`; the store tracks usage in the sibling
 * `zookeeper_stats`. These znodes are the only quota state: there is no separate index.
 */
import { quotaRefusalNamesMax } from '../base/limits.ts';
import { quotaPath } from '../base/path.ts';
import { decodeUtf8, encodeUtf8 } from '../base/utf8.ts';
import type { Tree } from './tree.ts';
import type { WriteContext } from './write-context.ts';
import type { Znode } from './znode.ts';

/** Change in quota usage caused by a write. */
export interface Growth {
  readonly znodes: number;
  readonly bytes: number;
}

/** Sums per namespace (top-level znode), as in `QuotaMetricsUtils`. An unset limit counts as -1. */
export interface QuotaTotals {
  countLimit: number;
  bytesLimit: number;
  countUsage: number;
  bytesUsage: number;
  /** Writes rejected since this member became leader. */
  refused: number;
}

const limitsName = '/zookeeper_limits';
const usageName = '/zookeeper_stats';

/** Returns the path under `/zookeeper/quota` for `path` or its nearest ancestor with limits, or null. */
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

/** Whether a hard limit rejects the write. Also records any violation for logging. */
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

/** A hard limit overrides the soft limit. */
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

/** Updates usage without firing watches or changing the Stat, except for its data length. */
export function countGrowth(tree: Tree, quota: string, growth: Growth): void {
  const usage = tree.get(quota + usageName);
  if (usage === undefined) return;
  const used = readTrack(usage);
  writeUsage(tree, usage, {
    znodes: used('count') + growth.znodes,
    bytes: used('bytes') + growth.bytes,
  });
}

/** If `path` is a `zookeeper_stats` znode, recomputes its usage from the tree (`updateQuotaForPath`). */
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

/** For imported trees, whose recorded usage may include znodes that were not imported. */
export function countAllAnew(tree: Tree): void {
  for (const path of quotaZnodes(tree)) countAnew(tree, path);
}

function* quotaZnodes(tree: Tree): Iterable<string> {
  const paths = [quotaPath];
  // Breadth-first traversal: the array grows during iteration.
  for (const path of paths) {
    yield path;
    for (const name of tree.get(path)?.childNames() ?? []) paths.push(`${path}/${name}`);
  }
}

/** Keyed by namespace. */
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

/**
 * Parses the `StatsTrack` formats since 3.4: `key=number` pairs separated by commas or semicolons. A missing
 * key is -1 (no limit).
 */
function readTrack(znode: Znode | undefined): (key: string) => number {
  const text = `,${decodeUtf8(znode?.data ?? null)}`.replaceAll(';', ',');
  return (key) => {
    const at = text.lastIndexOf(`,${key}=`);
    const value = at === -1 ? -1 : Number.parseInt(text.slice(at + key.length + 2), 10);
    return Number.isSafeInteger(value) ? value : -1;
  };
}

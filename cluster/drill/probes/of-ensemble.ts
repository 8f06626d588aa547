/** Ensemble-level probes. */
import { z } from 'zod';
import { healthReason, membersOf } from '../../api/health.ts';
import { defaultSettings } from '../../api/settings.ts';
import { compareDigests, lastIndex } from '../digests.ts';
import type { Observation } from '../observation.ts';
import { eventsSince, injectionWallMs } from './moments.ts';
import { probe } from './probe.ts';

const nothing = z.strictObject({});
/** Members exchange several heartbeats per second. */
const silentLinkMs = 2_000;

const settingName = z
  .string()
  .refine((name) => settingOf(defaultSettings, name) !== undefined, 'unknown setting')
  .describe('The setting name.');

export const ofEnsemble = {
  health: probe({
    words: 'the health level, as in `muster status`',
    value: ['healthy', 'degraded', 'noQuorum', 'stopped'],
    arguments: nothing,
    read: ({ ensemble }) => ensemble.health.level,
  }),
  reasons: probe({
    words: 'the kinds of health findings, such as `memberDown`, optionally for one `member`',
    value: { listOf: healthReason.options.map(({ shape }) => shape.kind.value) },
    arguments: z.strictObject({ member: z.number().optional() }),
    read: ({ ensemble }, { member }) => [
      ...new Set(
        ensemble.health.reasons
          .filter((reason) => member === undefined || membersOf(reason).includes(member))
          .map(({ kind }) => kind),
      ),
    ],
  }),
  working: probe({
    words: 'number of healthy voters: running, following the leader, serving and caught up',
    value: 'number',
    arguments: nothing,
    read: ({ ensemble }) => ensemble.health.working,
  }),
  tolerance: probe({
    words: 'how many more members can fail without losing quorum',
    value: 'number',
    arguments: nothing,
    read: ({ ensemble }) => ensemble.health.tolerance,
  }),
  voters: probe({
    words: 'ids of the voters',
    value: 'list',
    arguments: nothing,
    read: ({ ensemble }) => withStanding(ensemble, 'voter'),
  }),
  learners: probe({
    words: 'ids of the learners',
    value: 'list',
    arguments: nothing,
    read: ({ ensemble }) => withStanding(ensemble, 'learner'),
  }),
  leader: probe({
    words: 'id of the leader; null if there is none',
    value: 'member',
    arguments: nothing,
    read: ({ ensemble }) => ensemble.leader,
  }),
  leaderless: probe({
    words: 'the longest time without a leader since the injection',
    value: 'number',
    unit: 'ms',
    arguments: nothing,
    read: longestWithoutLeader,
  }),
  newTerms: probe({
    words: 'number of new terms in the last minute; a high value indicates an election storm',
    value: 'number',
    arguments: nothing,
    read: ({ ensemble, looks, nowMs }) => {
      const first = looks.find(({ atMs }) => nowMs - atMs <= 60_000);
      return Math.max(0, ensemble.term - (first?.ensemble.term ?? ensemble.term));
    },
  }),
  termAge: probe({
    words: 'time since the term last changed, at most 90',
    value: 'number',
    unit: 's',
    arguments: nothing,
    read: ({ ensemble, looks, nowMs }) => {
      const changed = looks.findLast((look) => look.ensemble.term !== ensemble.term) ?? looks[0];
      return changed === undefined ? 0 : Math.floor((nowMs - changed.atMs) / 1_000);
    },
  }),
  silentLinks: probe({
    words: 'links between running members that deliver no messages, such as `1>3`',
    value: 'list',
    arguments: nothing,
    read: silentLinks,
  }),
  digests: probe({
    words: 'whether all voters have identical data; `unknown` until compared after the injection',
    value: ['equal', 'different', 'unknown'],
    arguments: nothing,
    read: ({ ensemble, compared, before }) => {
      const last = compareDigests(ensemble, compared);
      if (last === null) return 'unknown';
      return last.found === 'equal' && last.place <= lastIndex(before) ? 'unknown' : last.found;
    },
  }),
  change: probe({
    words: 'state of the latest membership change',
    value: ['none', 'running', 'done', 'failed', 'interrupted', 'abandoned'],
    arguments: nothing,
    read: ({ ensemble }) => ensemble.change?.state ?? 'none',
  }),
  setting: probe({
    words: 'value of a setting, such as `preVote` or `snapshots.kept`',
    value: 'text',
    arguments: z.strictObject({ name: settingName }),
    read: ({ ensemble }, { name }) => settingOf(ensemble.settings, name),
  }),
  settingsInForce: probe({
    words: 'whether all members have applied the current settings, including those that need a restart',
    value: 'boolean',
    arguments: nothing,
    read: ({ ensemble }) => !ensemble.health.reasons.some(({ kind }) => kind === 'restartPending'),
  }),
} as const;

function withStanding({ members }: Observation['ensemble'], wanted: 'voter' | 'learner'): readonly number[] {
  return members.filter(({ standing }) => standing === wanted).map(({ id }) => id);
}

function longestWithoutLeader(observation: Observation): number {
  const events = eventsSince(observation, injectionWallMs(observation));
  const gaps = events.map(({ kind, facts }) =>
    kind === 'leaderElected' && typeof facts['withoutLeaderMs'] === 'number' ? facts['withoutLeaderMs'] : 0,
  );
  const lost = events.findLast(({ kind }) => kind === 'leaderLost' || kind === 'leaderElected');
  const now = lost?.kind === 'leaderLost' ? observation.wallMs - lost.atMs : 0;
  return Math.max(0, now, ...gaps);
}

function silentLinks({ ensemble }: Observation): readonly string[] {
  const running = new Set(
    ensemble.members.filter(({ process }) => process.kind === 'up').map(({ id }) => id),
  );
  return ensemble.members.flatMap(({ id, report }) =>
    running.has(id) && report !== null
      ? report.links
          .filter(({ id: from, heardMsAgo }) => running.has(from) && (heardMsAgo ?? 0) > silentLinkMs)
          .map(({ id: from }) => `${from}>${id}`)
      : [],
  );
}

/** Undefined for an unknown setting. */
function settingOf(settings: object, name: string): string | number | boolean | null | undefined {
  let value: unknown = settings;
  for (const part of name.split('.')) {
    if (typeof value !== 'object' || value === null || !Object.hasOwn(value, part)) return undefined;
    value = (value as Readonly<Record<string, unknown>>)[part];
  }
  return typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean' ? value : null;
}

/** Ensemble-level probes. */

import { z } from 'zod';
import { engineTerms } from '#api/engine/engine-terms.ts';
import { defaultSettings } from '#api/ensemble/settings.ts';
import { membersOf } from '#api/findings/findings.ts';
import { healthReason } from '#api/findings/health.ts';
import { compareDigests, lastIndex } from '../digests.ts';
import type { Observation } from '../observation.ts';
import { defineProbe } from './probe.ts';
import { eventsSince, injectionWallMs } from './time-ranges.ts';

const noArguments = z.strictObject({});
/** Members exchange several heartbeats per second. */
const linkTimeoutMs = 2_000;

const settingName = z
  .string()
  .refine((name) => settingOf(defaultSettings, name) !== undefined, 'unknown setting')
  .describe('The setting name.');

export const ensembleProbes = {
  health: defineProbe({
    description: 'the health level, as in `muster status`',
    value: ['healthy', 'degraded', 'noQuorum', 'stopped'],
    arguments: noArguments,
    read: ({ ensemble }) => ensemble.health.level,
  }),
  findings: defineProbe({
    description: 'the kinds of health findings, such as `memberDown`, optionally for one `member`',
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
  healthyVoters: defineProbe({
    description: 'number of healthy voters: running, following the leader, serving and caught up',
    value: 'number',
    arguments: noArguments,
    read: ({ ensemble }) => ensemble.health.working,
  }),
  failureTolerance: defineProbe({
    description: 'how many more members can fail without losing quorum',
    value: 'number',
    arguments: noArguments,
    read: ({ ensemble }) => ensemble.health.tolerance,
  }),
  voters: defineProbe({
    description: 'ids of the voters',
    value: 'list',
    arguments: noArguments,
    read: ({ ensemble }) => membersWithStatus(ensemble, 'voter'),
  }),
  learners: defineProbe({
    description: 'ids of the learners',
    value: 'list',
    arguments: noArguments,
    read: ({ ensemble }) => membersWithStatus(ensemble, 'learner'),
  }),
  leader: defineProbe({
    description: 'id of the leader; null if there is none',
    value: 'member',
    arguments: noArguments,
    read: ({ ensemble }) => ensemble.leader,
  }),
  leaderless: defineProbe({
    description: 'the longest time without a leader since the injection',
    value: 'number',
    unit: 'ms',
    arguments: noArguments,
    read: longestWithoutLeader,
  }),
  newTerms: defineProbe({
    description:
      'number of new terms, or rounds of ballots, in the last minute; a high value indicates an election storm',
    value: 'number',
    arguments: noArguments,
    read: ({ ensemble, samples, nowMs }) => {
      const first = samples.find(({ atMs }) => nowMs - atMs <= 60_000);
      const roundOf = (term: number) => Math.floor(term / engineTerms[ensemble.engine].termsPerRound);
      return Math.max(0, roundOf(ensemble.term) - roundOf(first?.ensemble.term ?? ensemble.term));
    },
  }),
  termAge: defineProbe({
    description: 'time since the term last changed, at most 90',
    value: 'number',
    unit: 's',
    arguments: noArguments,
    read: ({ ensemble, samples, nowMs }) => {
      const changed = samples.findLast((sample) => sample.ensemble.term !== ensemble.term) ?? samples[0];
      return changed === undefined ? 0 : Math.floor((nowMs - changed.atMs) / 1_000);
    },
  }),
  silentLinks: defineProbe({
    description: 'links between running members that deliver no messages, such as `1>3`',
    value: 'list',
    arguments: noArguments,
    read: unresponsiveLinks,
  }),
  digests: defineProbe({
    description: 'whether all voters have identical data; `unknown` until compared after the injection',
    value: ['equal', 'different', 'unknown'],
    arguments: noArguments,
    read: ({ ensemble, comparison, before }) => {
      const last = compareDigests(ensemble, comparison);
      if (last === null) return 'unknown';
      return last.result === 'equal' && last.index <= lastIndex(before) ? 'unknown' : last.result;
    },
    requires: () => ({ digests: true }),
  }),
  membershipChange: defineProbe({
    description: 'state of the latest membership change',
    value: ['none', 'running', 'done', 'failed', 'interrupted', 'abandoned'],
    arguments: noArguments,
    read: ({ ensemble }) => ensemble.change?.state ?? 'none',
  }),
  setting: defineProbe({
    description: 'value of a setting, such as `preVote` or `snapshots.kept`',
    value: 'text',
    arguments: z.strictObject({ name: settingName }),
    read: ({ ensemble }, { name }) => settingOf(ensemble.settings, name),
  }),
  settingsApplied: defineProbe({
    description: 'whether all members have applied the current settings, including those that need a restart',
    value: 'boolean',
    arguments: noArguments,
    read: ({ ensemble }) => !ensemble.health.reasons.some(({ kind }) => kind === 'restartPending'),
  }),
} as const;

function membersWithStatus(
  { members }: Observation['ensemble'],
  status: 'voter' | 'learner',
): readonly number[] {
  return members.filter(({ membership }) => membership === status).map(({ id }) => id);
}

function longestWithoutLeader(observation: Observation): number {
  const events = eventsSince(observation, injectionWallMs(observation));
  const changes = events.filter(({ kind }) =>
    ['leaderLost', 'leaderElected', 'leaderResumed'].includes(kind),
  );
  const gaps = changes.map(({ facts }) =>
    typeof facts['withoutLeaderMs'] === 'number' ? facts['withoutLeaderMs'] : 0,
  );
  const lastLeaderEvent = changes.at(-1);
  const ongoingMs = lastLeaderEvent?.kind === 'leaderLost' ? observation.wallMs - lastLeaderEvent.atMs : 0;
  return Math.max(0, ongoingMs, ...gaps);
}

function unresponsiveLinks({ ensemble }: Observation): readonly string[] {
  const running = new Set(
    ensemble.members.filter(({ process }) => process.kind === 'up').map(({ id }) => id),
  );
  return ensemble.members.flatMap(({ id, report }) =>
    running.has(id) && report !== null
      ? report.links
          .filter(({ id: from, heardMsAgo }) => running.has(from) && (heardMsAgo ?? 0) > linkTimeoutMs)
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

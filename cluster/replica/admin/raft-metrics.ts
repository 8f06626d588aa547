/** What is Raft's own: the log, the elections, the disk and the links to the others. */
import type { MetricFamily, MetricSample } from '../../zk/admin/exposition.ts';
import type { MemberFacts } from '../facts.ts';
import type { Histogram } from '../histogram.ts';

export function* raftMetrics(member: MemberFacts): Iterable<MetricFamily> {
  const { status, vitals } = member;
  yield gauge('raft_term', status.term, 'Term that this member is in');
  yield gauge('raft_is_leader', status.role === 'leader' ? 1 : 0, 'Whether this member leads');
  yield gauge('raft_first_index', status.first, 'First entry of the log that is still kept');
  yield gauge('raft_last_index', status.last, 'Last entry of the log');
  yield gauge('raft_persisted_index', status.persisted, 'Last entry that is durable here');
  yield gauge('raft_commit_index', status.commit, 'Last entry known to be committed');
  yield gauge('raft_applied_index', status.applied, 'Last entry that the store holds');
  yield counter('raft_elections_started_total', vitals.campaigns, 'Elections that this member stood in');
  yield counter(
    'raft_leader_changes_total',
    vitals.leaderChanges,
    'Times that another member led than before',
  );
  yield {
    name: 'muster_raft_follower_lag_entries',
    help: 'Committed entries that a follower is not known to have; told by the leader',
    type: 'gauge',
    samples: status.followers.map(({ id, match }) => ({
      labels: { member: id },
      value: Math.max(0, status.commit - match),
    })),
  };
  yield histogram(
    'raft_commit_seconds',
    vitals.replication.commitTimes,
    'From a proposal to its commit here, sampled; told by the leader',
  );
  yield histogram('raft_fsync_seconds', vitals.fsyncSpread, 'One write to the log with its fsync');
  yield counter('raft_slow_fsyncs_total', vitals.slowFsyncs, 'Writes to the log of a second or more');
  yield {
    name: 'muster_peer_round_trip_seconds',
    help: 'Newest round trip to another member',
    type: 'gauge',
    samples: [...member.links.report()].flatMap(({ id, roundTripMs }) =>
      roundTripMs === null ? [] : [{ labels: { member: id }, value: roundTripMs / 1_000 }],
    ),
  };
  yield gauge('serving', member.serving ? 1 : 0, 'Whether clients are served');
  yield gauge('log_bytes', member.logBytes, 'Bytes of the data directory without the snapshots');
}

function gauge(name: string, value: number, help: string): MetricFamily {
  return { name: `muster_${name}`, help, type: 'gauge', samples: [{ value }] };
}

function counter(name: string, value: number, help: string): MetricFamily {
  return { name: `muster_${name}`, help, type: 'counter', samples: [{ value }] };
}

function histogram(name: string, durations: Histogram, help: string): MetricFamily {
  const buckets = durations.cumulative.map(
    ({ boundMs, count }): MetricSample => ({
      suffix: '_bucket',
      labels: { le: boundMs === Number.POSITIVE_INFINITY ? '+Inf' : boundMs / 1_000 },
      value: count,
    }),
  );
  const total = buckets.at(-1)?.value ?? 0;
  const sums = [
    { suffix: '_sum', value: durations.sumMs / 1_000 },
    { suffix: '_count', value: total },
  ];
  return { name: `muster_${name}`, help, type: 'histogram', samples: [...buckets, ...sums] };
}

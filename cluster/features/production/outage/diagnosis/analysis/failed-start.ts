/** Selects the cause that keeps one server from serving after a start. */

import type { OutageCause } from '#api/outage/outage-causes.ts';
import { secretRemover } from '#base/secrets.ts';
import type { DisplayText } from '#i18n/message.ts';
import { withVariables } from '../containers/name-variables.ts';
import type { CauseFinding } from '../rules/cause-rule.ts';
import type { Ensemble, Participant } from '../servers/ensemble.ts';
import { entriesOf } from '../servers/group.ts';
import { evidenceOf, hasResponded, signsOf, statusOf } from '../servers/queries.ts';
import { collected } from '../servers/running-state.ts';
import { findCauses } from './findings.ts';
import { type FrequentWarning, type IsNew, warningsAboutJoining } from './frequent-warnings.ts';
import { displayed } from './merged-log.ts';
import { findingText } from './names.ts';
import { isUnplaced, stopsServer } from './ranking.ts';
import { selectFix } from './select-fix.ts';

export interface StartCause {
  readonly id: OutageCause;
  readonly what: DisplayText;
  readonly fix: DisplayText;
  /** The server fails in this way whatever its peers do. */
  readonly isFatal: boolean;
  /** A wait does not remove it. */
  readonly isLasting: boolean;
  /** Changes whenever the error is logged again. Empty for a cause that was not logged. */
  readonly occurrence: string;
}

export interface StartDiagnosis {
  readonly cause: StartCause | null;
  /** The evidence of the cause, or else the server's last error. Secrets are removed. */
  readonly lines: readonly string[];
  /** What a running server and its leader have logged most often. */
  readonly warnings?: readonly FrequentWarning[];
}

/** A healthy start can log these while its peers, their addresses or a disk are not ready. */
const passingCauses: readonly OutageCause[] = [
  'peerUnreachable',
  'unresolvableHost',
  'syncTimeout',
  'diskSlow',
];
const linesMax = 4;
const lineLengthMax = 400;

/** ZooKeeper continues after such an error, as after a failure of its AdminServer. */
const isTolerated = ({ variant }: CauseFinding): boolean => 'isTolerated' in variant;

/** Returns the finding as it applies to this server, or null if it cannot explain why that is not serving. */
function applyTo(
  finding: CauseFinding,
  server: Participant,
  peers: readonly Participant[],
): CauseFinding | null {
  const isOwn = finding.server === server || (server.id !== null && finding.member === server.id);
  if (stopsServer(finding)) return isOwn && finding.isActive ? finding : null;
  // `serverDown` only repeats that the server is not serving.
  if (finding.scope !== 'peer' || finding.cause === 'serverDown') return null;
  const isInOwnLog = finding.entries.some(({ file }) => server.streams.some((it) => it.file === file));
  if (finding.isActive && (isOwn || isInOwnLog)) return finding;
  // A peer that refuses a connection rarely knows whose it is, and goes on serving, so its error looks resolved.
  const isOnlyCandidate = peers.every((it) => hasResponded(it) || collected(it, 'process') !== 'running');
  const isRefusal =
    (isOwn || (isUnplaced(finding) && isOnlyCandidate)) && !passingCauses.includes(finding.cause);
  return isRefusal ? { ...finding, server, member: server.id } : null;
}

function quoted(lines: readonly { readonly text: string }[]): readonly string[] {
  const texts = [...new Set(lines.map(({ text }) => text.trim()))].slice(0, linesMax);
  const remover = secretRemover(texts);
  return texts.map((text) => displayed(remover.fromText(text), lineLengthMax));
}

/** A running process still contacts peers that were removed from its configuration, so advice about a firewall would be wrong. */
function removedPeers(server: Participant): readonly number[] {
  const listed = server.listed?.all ?? [];
  const named = signsOf(server, 'unreachable').map(({ values }) => Number(values['peer']));
  return listed.length === 0 ? [] : named.filter((id) => !listed.includes(id));
}

/** The logs must have only the lines since that start. After an exit, the errors of its peers are consequences. */
export function diagnoseStart(
  ensemble: Ensemble,
  name: string,
  hasExited: boolean,
  isNew: IsNew = () => true,
): StartDiagnosis {
  const server = ensemble.participants.find((it) => collected(it, 'name') === name);
  if (server === undefined) return { cause: null, lines: [] };
  const peers = ensemble.servers.filter((it) => it !== server);
  const warnings = hasExited ? [] : warningsAboutJoining(server, ensemble, isNew);
  const findings = findCauses(ensemble, removedPeers(server))
    .filter((it) => stopsServer(it) || !hasExited)
    .flatMap((it) => applyTo(it, server, peers) ?? []);
  const isDecisive = (it: CauseFinding) => !isTolerated(it) && !passingCauses.includes(it.cause);
  const finding = findings.find(isDecisive) ?? findings[0];
  if (finding === undefined) {
    const entry = server.streams.flatMap(entriesOf).findLast(({ level }) => level === 'error');
    return {
      cause: null,
      lines: entry === undefined ? [] : quoted(evidenceOf({ entry, index: 0 })),
      warnings,
    };
  }
  // Until its other peers have started, a server may hear only from one that is broken.
  const arePeersReady =
    peers.some(hasResponded) || peers.every((it) => collected(it, 'process') === 'running' && statusOf(it));
  const last = finding.entries.at(-1);
  // A peer sees only that a connection has ended. The server's own warning can select a more specific fix.
  const entries = [...finding.entries, ...warnings.map(({ entry }) => entry)];
  return {
    warnings,
    cause: {
      id: finding.cause,
      what: findingText(finding),
      fix: withVariables(selectFix({ ...finding, entries }).fix, ensemble),
      isFatal: stopsServer(finding) && !isTolerated(finding),
      isLasting: isDecisive(finding) && (stopsServer(finding) || arePeersReady),
      occurrence: last === undefined ? '' : `${last.at} ${last.numbers[0]}`,
    },
    lines: quoted(
      finding.evidence.toSorted((a, b) => a.file.localeCompare(b.file) || (a.line ?? 0) - (b.line ?? 0)),
    ),
  };
}

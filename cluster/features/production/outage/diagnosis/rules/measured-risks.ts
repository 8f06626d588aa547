/** Risks that follow from a server's sizes, dates and release rather than from a setting. */
import { escapeControls } from '#base/command-text.ts';
import { sizeText } from '#base/size-text.ts';
import { concatText, type DisplayText } from '#i18n/message.ts';
import { nextStartMessages } from '#i18n/messages/next-start.en.ts';
import { restartMessages as messages } from '#i18n/messages/restart.en.ts';
import type { Participant } from '../servers/ensemble.ts';
import { dataOf, statusOf, versionOf } from '../servers/queries.ts';
import {
  certificateInUse,
  certificatesOf,
  collected,
  collectedWords,
  heapBytesOf,
  isAtLeast,
  maxBufferOf,
  nextSettingOf,
  runsAtLeast,
  treeBytesOf,
} from '../servers/running-state.ts';
import { dataVolumes } from './deductions.ts';

interface Measurement {
  /** The urgency is 0 at the threshold of the warning, and 1 at the failure. Below 0 or NaN, there is no risk. */
  readonly urgency: number;
  readonly what: DisplayText;
}

const certificateWarningMs = 30 * 86_400_000;
/** ZooKeeper's default `preAllocSize`. */
const logBytes = 2 ** 26;

const urgencyOf = (fraction: number, threshold: number) => (fraction - threshold) / (1 - threshold);

/**
 * The releases without each fix, as ranges that exclude their end. They follow Apache's release notes, which omit
 * that the tag of 3.8.5 has the fix for ZOOKEEPER-4785.
 */
const defects: Readonly<Record<string, readonly string[]>> = {
  'ZOOKEEPER-2845': ['3.4-3.4.12', '3.5-3.5.4'],
  'ZOOKEEPER-3911': ['3.4-3.5.10', '3.6-3.6.3'],
  'ZOOKEEPER-4785': ['3.5.10-3.6', '3.6.3-3.8.5', '3.9-3.9.2'],
  'ZOOKEEPER-4925': ['3.9.3-3.9.4'],
};

function nearBuffer(server: Participant, kind: 'session' | 'childList'): readonly Measurement[] {
  const [{ name = '', bytes = 0 } = {}, limit] = [dataOf(server)?.sizes?.[kind], maxBufferOf(server)];
  const sizes = { size: sizeText(bytes), limit: sizeText(limit) };
  const what =
    kind === 'session'
      ? messages.largeSession({ ...sizes, session: name })
      : messages.largeChildList({ ...sizes, path: escapeControls(name) });
  return [{ urgency: urgencyOf(bytes / limit, 0.7), what }];
}

export const measuredRisks: Readonly<Record<string, (server: Participant) => readonly Measurement[]>> = {
  diskSpace: (server) =>
    dataVolumes(server).map(({ mount, usedPercent: percent, freeBytes }) => ({
      urgency: Math.max(urgencyOf(percent / 100, 0.9), 1 - freeBytes / (2 * treeBytesOf(server) + logBytes)),
      what: messages.diskSpace({ mount: escapeControls(mount), percent, free: sizeText(freeBytes) }),
    })),
  heap(server) {
    const [needed, heap] = [treeBytesOf(server), heapBytesOf(server)];
    // A quarter of the heap is reserved for garbage collection and requests.
    const urgency = urgencyOf(needed / (0.75 * heap), 2 / 3);
    return [{ urgency, what: messages.heap({ needed: sizeText(needed), heap: sizeText(heap) }) }];
  },
  certificate(server) {
    const files = collected(server, 'unreadStores');
    const stored = [...certificatesOf(server, 'quorum'), ...certificatesOf(server, 'client')].filter(
      (it) => it !== null,
    );
    const replaced = (['quorum', 'client'] as const)
      .flatMap((store) => certificateInUse(server, store) ?? [])
      .filter(({ certificate }) => stored.every((it) => !it.certificate.raw.equals(certificate.raw)));
    return [
      ...(files ? [{ urgency: 0, what: messages.certificateUnread({ files: escapeControls(files) }) }] : []),
      ...[...stored, ...replaced].map((it) => {
        const dates = { subject: escapeControls(it.subject), time: it.time };
        const state = (it.remainingMs > 0 ? messages.certificateExpires : messages.certificateExpired)(dates);
        const fix = stored.includes(it) ? messages.renewCertificate : messages.loadCertificate;
        return { urgency: 1 - it.remainingMs / certificateWarningMs, what: concatText`${state} ${fix}` };
      }),
    ];
  },
  // Before 3.6, the transaction that closes a session does not list its znodes (ZOOKEEPER-4306).
  largeSession: (server) =>
    statusOf(server)?.version && !runsAtLeast(server, '3.6') ? [] : nearBuffer(server, 'session'),
  largeChildList: (server) => nearBuffer(server, 'childList'),
  corruptSnapshot(server) {
    const { invalidFiles = [], snapshotZxid } = dataOf(server) ?? {};
    const isClosed = (file: string) =>
      collected(server, 'process') !== 'running' || collectedWords(server, 'closedSnapshots').includes(file);
    return invalidFiles
      .filter(
        (file) => file.startsWith('snapshot.') && Number(`0x${file.split('.')[1]}`) > (snapshotZxid ?? 0),
      )
      .filter(isClosed)
      .map((file) => ({ urgency: 0.5, what: messages.corruptSnapshot({ file: escapeControls(file) }) }));
  },
  upgrade(server) {
    const next = collected(server, 'nextRelease');
    const gainsAllowList =
      versionOf(server) && !runsAtLeast(server, '3.5.3') && next && isAtLeast(next, '3.5.3');
    const hasAllowList = nextSettingOf(server, '4lw.commands.whitelist') !== undefined;
    return gainsAllowList && !hasAllowList
      ? [{ urgency: 0.45, what: nextStartMessages.allowList({ next }) }]
      : [];
  },
  stoppedUnits(server) {
    const units = collected(server, 'stoppedUnits');
    return units
      ? [{ urgency: 1, what: nextStartMessages.stoppedUnits({ units: escapeControls(units) }) }]
      : [];
  },
  adminPort(server) {
    const port = nextSettingOf(server, 'admin.serverPort') ?? '8080';
    const isEnabled = runsAtLeast(server, '3.5') && nextSettingOf(server, 'admin.enableServer') !== 'false';
    const isTaken =
      collectedWords(server, 'listeningPorts').includes(port) &&
      !collectedWords(server, 'ownPorts').includes(port);
    return isEnabled && isTaken ? [{ urgency: 0, what: nextStartMessages.adminPort({ port }) }] : [];
  },
  releaseDefect(server) {
    const { version, mode } = statusOf(server) ?? {};
    const isIn = ([first = '', fixed = '']: readonly string[]) =>
      runsAtLeast(server, first) && !runsAtLeast(server, fixed);
    const issues = Object.keys(defects).filter((issue) =>
      defects[issue]?.some((range) => isIn(range.split('-'))),
    );
    // All of them concern replication.
    return version === undefined || mode === 'standalone' || issues.length === 0
      ? []
      : [{ urgency: 0, what: messages.release({ version, issues: issues.join(', ') }) }];
  },
};

/** The sections that make the report of an incident a draft post-mortem. */

import type { CopiesComparison } from '#api/outage/data-copies.ts';
import type { IncidentProgress, IncidentView } from '#api/outage/incidents.ts';
import { loggedTime, periodText } from '#api/outage/logged-time.ts';
import type { OutageDiagnosis } from '#api/outage/outage-diagnosis.ts';
import { durationText } from '#base/duration-text.ts';
import { concatText, type DisplayText, joinText, uniqueTexts } from '#i18n/message.ts';
import { diagnosisReportMessages as messages } from '#i18n/messages/diagnosis-report.en.ts';
import { roleText } from './labels.ts';
import { serverLabel, serverTitle } from './server-rows.ts';

export interface ReportedIncident
  extends Pick<IncidentView, 'progress' | 'rehearsal' | 'connection' | 'createdAtMs'> {
  /** The data at the time of the outage. */
  readonly comparison?: CopiesComparison | undefined;
  /** The diagnosis of the latest evidence. */
  readonly latest: OutageDiagnosis;
}

/**
 * The number of role changes listed for each server, around the first evidence of the cause. The chart has the
 * others.
 */
const changesListedMax = 4;

const dated = (atMs: number, text: DisplayText) =>
  concatText`${`\`${loggedTime(atMs).slice(0, -4)}\``} ${text}`;

function timelineOf(
  { causes, servers }: OutageDiagnosis,
  progress: IncidentProgress,
): readonly DisplayText[] {
  const distance = (at: number) => Math.abs(at - (causes[0]?.firstAt ?? Number.MAX_SAFE_INTEGER));
  const changes = servers.flatMap(({ member, name, roles }) =>
    roles
      .filter(({ role }) => role !== 'unknown')
      .sort((a, b) => distance(a.from) - distance(b.from))
      .slice(0, changesListedMax)
      .map((period) => ({
        at: period.from,
        text: concatText`${member === null ? name : serverTitle(progress.servers.find(({ id }) => id === member) ?? { id: member })}: ${roleText(period)}`,
      })),
  );
  return [
    ...causes.flatMap(({ firstAt, what }) => (firstAt === null ? [] : { at: firstAt, text: what })),
    ...changes,
  ]
    .sort((a, b) => a.at - b.at)
    .map(({ at, text }) => dated(at, text));
}

/** Logs rarely have a time zone, so their times are never subtracted from those of this computer. */
function impactOf(
  { causes }: OutageDiagnosis,
  { connection: name, createdAtMs, progress, latest }: ReportedIncident,
) {
  const { detectedAtMs, ending, events } = progress;
  const servers = joinText(progress.servers.map(serverLabel), ', ') || messages.dataUnknown;
  const from = detectedAtMs ?? createdAtMs;
  const to = ending?.outcome === 'verified' ? events.at(-1)?.atMs : undefined;
  const ended = detectedAtMs === null ? messages.sinceOpening : messages.sinceProbe;
  const [longest] = latest.activity
    .filter(
      (it) => it.kind === 'withoutQuorum' && (it.to ?? 0) >= (causes[0]?.firstAt ?? Number.POSITIVE_INFINITY),
    )
    .sort((a, b) => Number(b.to) - Number(b.from) - (Number(a.to) - Number(a.from)));
  return [
    name === null ? messages.unnamedCluster({ servers }) : messages.cluster({ name, servers }),
    to === undefined
      ? messages.notEnded({ time: periodText(from, from) })
      : ended({ duration: durationText(to - from), period: periodText(from, to) }),
    ...(longest === undefined || detectedAtMs !== null ? [] : [messages.fromLogs({ text: longest.what })]),
  ];
}

/** The files that these steps leave on a server. */
const leftovers = [
  [['clear', 'install'], messages.oldData],
  [['setAside'], messages.invalidFiles],
  [['writeServerList', 'swapFolders'], messages.oldConfiguration],
] as const;

function cleanUpOf({ earlierPhases, plan, servers, ending }: IncidentProgress): readonly DisplayText[] {
  const steps = [...earlierPhases, ...(plan?.phases ?? [])].flatMap((it) =>
    it.state === 'pending' ? [] : it.steps,
  );
  const files = leftovers.flatMap(([actions, describe]) => {
    const changed = servers.filter(({ id }) =>
      steps.some(({ action, member }) => member === id && actions.some((it) => it === action)),
    );
    const folders = [...new Set(changed.flatMap((it) => it.folders))].map((it) => `\`${it}\``).join(', ');
    return changed.length === 0
      ? []
      : describe({
          servers: joinText(changed.map(serverLabel), ', '),
          folders: folders || messages.dataFolders,
        });
  });
  return [
    ...(ending?.outcome === 'verified' ? [] : [messages.keepCopies]),
    ...files,
    messages.incidentFolder,
  ];
}

export type Section = readonly [title: DisplayText, items: readonly DisplayText[]];

/** The first page has `summary`, the data chart and `cleanUp`. */
export function postMortemSections(
  outage: OutageDiagnosis,
  incident: ReportedIncident,
): Readonly<Record<'summary' | 'cleanUp' | 'details', readonly Section[]>> {
  const { progress, rehearsal, latest } = incident;
  // If there is a verdict on the data, a cause that has ended belongs to an earlier outage.
  const shown = outage.verification === null ? outage.verdict : 'active';
  const causes = outage.causes.filter(
    ({ consequenceOf, state }) => consequenceOf === null && state === shown,
  );
  const { ending, plan, events } = progress;
  const checked = rehearsal?.progress.check;
  const risks = [...latest.causes.filter(({ state }) => state === 'active'), ...latest.risks].map(
    ({ what }) => what,
  );
  const summary: readonly Section[] = [
    [messages.impact, impactOf(outage, incident)],
    [messages.causeSection, causes.length === 0 ? [outage.summary] : causes.map(({ what }) => what)],
    [
      messages.outcome,
      [
        ...(ending?.outcome === 'verified' ? ending.texts : [messages.unverified]),
        ...(plan?.loss ?? []),
        ...(checked?.results.map(({ summary }) =>
          messages.rehearsed({ result: joinText([...checked.best, ...summary], ' ') }),
        ) ?? []),
      ],
    ],
  ];
  const details: readonly Section[] = [
    [messages.timeline, timelineOf(outage, progress)],
    [messages.actions, events.map(({ atMs, text }) => dated(atMs, text))],
    [messages.remainingRisks, risks.length === 0 ? [messages.noRisks] : uniqueTexts(risks)],
    [
      messages.practice,
      uniqueTexts(causes.flatMap(({ drill }) => (drill === null ? [] : messages.drill({ drill })))),
    ],
  ];
  return { summary, cleanUp: [[messages.cleanUp, cleanUpOf(progress)]], details };
}

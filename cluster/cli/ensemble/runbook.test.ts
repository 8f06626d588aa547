// @module-tag slow-file
import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { runbookPageOf } from '#api/findings/findings.ts';
import { type HealthReason, healthReason } from '#api/findings/health.ts';
import { zookeeperPageOf } from '#api/findings/problems.ts';
import { outageCauses, pageOfCause } from '#api/outage/outage-causes.ts';
import { pageNames } from '#api/runbook/runbook.ts';
import { withFixes } from '#api/runbook/runbook-fixes.ts';
import { groupOfPage } from '#api/runbook/runbook-groups.ts';
import { runbookPage, searchPages, suggestPages } from '#api/runbook/runbook-search.ts';
import { similarPages, wrapPage } from './runbook-pages.ts';

const folder = fileURLToPath(new URL('../../features/shared/runbook/', import.meta.url));
const pages = new Map(
  readdirSync(folder).map((file) => [file.replace(/\.md$/, ''), readFileSync(folder + file, 'utf8')]),
);

const causePages = outageCauses.map(pageOfCause);
const enginePages = pageNames.filter((name) => !groupOfPage(name).startsWith('zookeeper'));
const textOf = (name: string): string => pages.get(name) ?? '';
const headingsOf = (name: string) => [...textOf(name).matchAll(/^## (.+)$/gm)].map(([, heading]) => heading);

/** The page of every finding kind. `diskError` has two: full and failing. */
const findingPages = [
  ...healthReason.options.map((option) => runbookPageOf({ kind: option.shape.kind.value } as HealthReason)),
  ...healthReason.options.map((option) =>
    runbookPageOf({ kind: option.shape.kind.value } as HealthReason, 'zookeeper'),
  ),
  runbookPageOf({ kind: 'diskError', member: 1, disk: 'failing' }),
];

it('has a page for every finding', () => {
  expect(findingPages.filter((page) => !pages.has(page))).toEqual([]);
});

it.each([
  ['noQuorum', 'zookeeper-no-quorum'],
  ['memberUnreachable', 'zookeeper-server-down'],
  ['serverListDiffers', 'zookeeper-server-lists-differ'],
  ['evenVoters', null],
] as const)('sends a remote %s to the page %s', (kind, page) => {
  expect(zookeeperPageOf(kind)).toBe(page);
});

it('controls no local member on a page about Apache ZooKeeper', () => {
  for (const name of pageNames.filter((page) => !enginePages.includes(page)))
    expect(textOf(name), name).not.toMatch(/`muster\s+(?:start|stop|restart|member|repair)\b/);
});

it('compares the data before it starts a stopped ZooKeeper server, clears or purges data, or writes an epoch', () => {
  const risky =
    /zkServer\.sh start|zkCleanup|mv version-2|version-2`[^.]*aside|(?:[Ww]rite|Raise|set)\b[^.]*Epoch|> myid/;
  const repairs = pageNames.flatMap((name) => {
    const steps =
      (enginePages.includes(name)
        ? /\* Recovery: .*/s
        : /## (?:Resolution|Confirm).*?(?=## Prevention|$)/s
      ).exec(textOf(name))?.[0] ?? '';
    return risky.test(steps) ? [[name, steps.slice(0, steps.search(risky))]] : [];
  });
  expect(repairs.length).toBeGreaterThan(10);
  for (const [name, before] of repairs) expect(before, name).toContain('zookeeper-compare-data');
});

it('has no unreachable pages or broken links', () => {
  // The autopilot links to these two pages, which have no finding.
  const reachable = new Set<string>([...findingPages, ...causePages, 'lost-majority', 'no-backup']);
  for (const page of reachable) {
    for (const [, next = ''] of (pages.get(page) ?? '').matchAll(/`muster runbook (?!pages)([\w-]+)`/g))
      reachable.add(next);
  }
  expect([...reachable].sort()).toEqual([...pages.keys()].sort());
  expect([...pages.keys()].sort()).toEqual(pageNames.toSorted());
});

it('wraps pages between words and preserves paragraphs and lists', () => {
  const marks = /^(?:#+|\*|\d+\.) |^$/gm;
  for (const [name, text] of pages) {
    const wrapped = wrapPage(text.trimEnd());
    expect(Math.max(...wrapped.split('\n').map((line) => line.length)), name).toBeLessThanOrEqual(80);
    const withoutFences = text
      .replace(/^```.*\n([\s\S]*?)^```\n/gm, (_, block: string) => block.replace(/^(?=.)/gm, '    '))
      .trimEnd();
    expect(wrapped.split(/\s+/), name).toEqual(withoutFences.split(/\s+/));
    expect(wrapped.match(marks), name).toEqual(withoutFences.match(marks));
  }
});

it('indents a diagram and keeps its lines', () => {
  expect(wrapPage('One\nline.\n\n```text\na  -> b\n\n   |\nc\n```\n\nEnd.')).toBe(
    'One line.\n\n    a  -> b\n\n       |\n    c\n\nEnd.',
  );
});

it('has a title and the standard sections on every page', () => {
  for (const [name, text] of pages) expect(text, name).toMatch(/^# .+\n/);
  const common = ['Symptoms', 'Cause', 'Diagnosis', 'Resolution'];
  for (const name of enginePages) {
    expect(headingsOf(name), name).toEqual([...common, 'What to avoid', 'On Apache ZooKeeper']);
  }
  for (const name of causePages) expect(headingsOf(name), name).toEqual([...common, 'Prevention']);
});

it('gives the signs, recovery and difference on Apache ZooKeeper', () => {
  for (const name of enginePages) {
    expect(textOf(name), name).toMatch(
      /## On Apache ZooKeeper\n\n\* Signs: .+\* Recovery: .+\* Difference: \S/s,
    );
  }
});

it('does not depend on the findings of the doctor', () => {
  for (const [name, text] of pages) expect(text, name).not.toMatch(/`muster\s+doctor`/);
});

const runbook = pageNames.map((name) => runbookPage(name, withFixes(`${name}.md`, textOf(name))));
const search = (query: string) => searchPages(runbook, query);

it('finds pages by title before pages that only mention the words', () => {
  const names = search('  Full DISK ').map(({ page }) => page.name);
  expect(names.slice(0, 2)).toEqual(['full-disk', 'zookeeper-disk-full']);
  expect(names).toContain('zookeeper-empty-transaction-log');
});

it.each([
  ['java.lang.RuntimeException: My id 4 not in the peer list', 'zookeeper-id-not-in-peer-list'],
  [
    'IOException: The current epoch, 2, is older than the last zxid, 12884901889',
    'zookeeper-inconsistent-epochs',
  ],
  ['java.io.IOException: No space left on device', 'zookeeper-disk-full'],
  ['java.net.UnknownHostException: keeper-4', 'zookeeper-unresolvable-host'],
  ['OOMKilled', 'zookeeper-out-of-memory'],
])('finds the page for the message %s', (message, name) => {
  expect(search(message)[0]?.page.name).toBe(name);
});

it('has the fixes of the diagnosis, and suggests a page only if it quotes the error', () => {
  expect(search('nofile')[0]?.page.name).toBe('zookeeper-launch-failed');
  const suggested = (error: string) => suggestPages(runbook, [error]).map(({ name }) => name);
  expect(suggested('ERROR log.1 has invalid magic number')).toEqual(['zookeeper-corrupt-log']);
  for (const weak of [
    'ERROR The keytab is stale',
    'Unreasonable length = 7',
    'Unexpected exception, exiting abnormally',
  ])
    expect(suggested(weak)).toEqual([]);
});

it('quotes the matching text in its own case', () => {
  expect(search('oomkilled')[0]?.excerpt).toEqual({
    before: expect.stringMatching(/^….* reports $/),
    match: 'OOMKilled',
    after: expect.stringMatching(/^ with exit code 137\..*…$/),
  });
});

it('finds nothing if one word is missing, and treats the query as plain text', () => {
  expect([search('quorum giraffe'), search('(.*['), search('.+')]).toEqual([[], [], []]);
});

it.each([
  ['no-quorom', 'no-quorum'],
  ['missingMyid', 'zookeeper-missing-myid'],
  ['epochs', 'zookeeper-epochs'],
  ['certificate', 'zookeeper-tls-handshake'],
  ['giraffe', undefined],
])('answers the unknown page name %s with the suggestion %s', (asked, name) => {
  expect(similarPages(runbook, asked)[0]).toBe(name);
});

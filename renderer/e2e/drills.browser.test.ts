// Completes drills through the UI only, from the course to the report.

import { readdirSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { escapePattern } from '#base/escape-pattern.ts';
import { accessibilityViolations, hasChromium } from '#renderer/testing/chromium.ts';
import { overrideInputs } from '#renderer/testing/command-inputs.ts';
import { buttonOf, slowStep, untilVerified } from '#renderer/testing/incident-steps.ts';
import { goTo, LiveConsole } from '#renderer/testing/live-console.ts';
import { partsOutOfView } from '#renderer/testing/out-of-view.ts';
import { isZooKeeperMissing } from '#verify/e2e/testing/zookeeper-ensemble.ts';

const viewport = { width: 1280, height: 720 };
let live: LiveConsole;
let page: Page;

const drillPanel = () => page.getByRole('complementary', { name: /^(Drill |Surprise drill)/ });
/** Locates the members in a given state in the Overview diagram. */
const member = (state: string) =>
  page.getByRole('button', { name: new RegExp(`^(Member|Server) \\d: ${state}`) });

async function openCatalogue(): Promise<void> {
  await page.getByRole('link', { name: 'Drills', exact: true }).click();
  await page.getByRole('link', { name: 'All drills' }).click();
  await page.getByRole('button', { name: /^Show \d+ more$/ }).click();
}

/** Starts a drill from the catalogue and waits until it is running in its own console. */
async function startDrill(title: string, mode: 'Guided' | 'Unassisted' = 'Guided'): Promise<void> {
  await openCatalogue();
  await page
    .getByRole('row')
    .filter({ hasText: title })
    .getByRole('link', { name: new RegExp(`^${mode}`) })
    .click();
  await page.getByText('More options').click();
  await page.getByLabel('Seed').fill('3');
  await page.getByLabel('Stabilization period').selectOption('5 s');
  await page.getByRole('button', { name: 'Start drill' }).click();
  await waitUntilRunning();
}

/** Starts an unassisted surprise drill and waits for its alert. The form has no seed, so the test adds one. */
async function startSurprise(engine: RegExp, seed: string): Promise<void> {
  await page.context().close();
  page = await live.page('#/drills/catalogue', { viewport });
  await overrideInputs(page, { 'drill.start': { seed, holdMs: 5_000 } });
  const form = page.getByRole('region', { name: 'Surprise drill' });
  await page.getByRole('radio', { name: engine }).click();
  await page.getByLabel('Level', { exact: true }).selectOption('');
  await form.getByRole('radio', { name: 'Unassisted' }).click();
  await form.getByRole('button', { name: 'Start surprise drill' }).click();
  await waitUntilRunning();
  await drillPanel().getByRole('img', { name: 'Alert' }).waitFor({ timeout: 120_000 });
}

async function abortDrill(): Promise<void> {
  await drillPanel().getByRole('button', { name: 'Abort drill' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Abort drill' }).click();
  await page.getByRole('toolbar', { name: 'Report' }).waitFor();
}

async function waitUntilRunning(): Promise<void> {
  await drillPanel().waitFor();
  await page.getByRole('button', { name: /: Running, \d/ }).waitFor();
}

async function diagnose(members: readonly string[], cause: string, setting?: string): Promise<void> {
  const declare = drillPanel().getByRole('button', { name: 'Declare incident' });
  if (await declare.isVisible()) await declare.click();
  for (const id of members)
    await drillPanel()
      .getByRole('button', { name: new RegExp(`^(Member|Server) ${id}$`) })
      .click();
  await drillPanel().getByRole('combobox', { name: 'Root cause' }).fill(cause);
  await page.keyboard.press('Enter');
  if (setting !== undefined) await drillPanel().getByLabel('Wrong setting').fill(setting);
  await drillPanel().getByRole('button', { name: 'Submit diagnosis' }).click();
  await drillPanel().getByText('Correct', { exact: true }).waitFor();
}

/** The terminal can wrap a command anywhere. */
const endingWith = (command: string) =>
  new RegExp(`${[...command.replace(/\s/g, '')].map(escapePattern).join('\\s*')}$`);

async function decide(choice: RegExp): Promise<void> {
  await drillPanel().getByRole('button', { name: choice }).click();
  await drillPanel().getByText('Correct', { exact: true }).waitFor();
}

/** Starts Z01 from its lesson. `shownCount` steps are visible before the decision. */
async function followWalkthrough(shownCount: number, choice: RegExp): Promise<void> {
  await page.getByRole('button', { name: 'Start drill' }).click();
  const steps = drillPanel().getByRole('region', { name: 'Steps' }).locator('ol > li');
  await steps.first().waitFor(slowStep);
  const terminal = page.locator('.xterm:visible');
  expect(await steps.count()).toBe(shownCount);
  for (let index = 0; index < (await steps.count()); index += 1) {
    const step = steps.nth(index);
    await step.and(page.locator('[aria-current]')).waitFor(slowStep);
    expect(await partsOutOfView({ step })).toEqual([]);
    const screen = (await terminal.locator('.xterm-rows').innerText()).replace(/\s/g, ' ');
    const [command] = await step.locator('details > button > code').allInnerTexts();
    if (command === undefined) {
      await decide(choice);
      // The steps of the repair appear after the decision.
      await steps.nth(index + 1).waitFor();
      continue;
    }
    await step.getByRole('button').click();
    await expect.poll(async () => (await terminal.innerText()).trimEnd()).toMatch(endingWith(command));
    if (command.endsWith(' ID')) {
      await page.keyboard.press('Control+U');
      await page.keyboard.type(command.replace('ID', screen.match(/(?<=Last: )0x\S+/g)?.at(-1) ?? ''));
    }
    await page.keyboard.press('Enter');
  }
  await expectPassingReport('Server down after a host reboot');
}

/** Waits until `count` members are in `state` and returns their IDs. */
async function waitForMembers(state: string, count: number): Promise<readonly string[]> {
  await expect.poll(() => member(state).count(), { timeout: 60_000 }).toBe(count);
  const names = await member(state).evaluateAll((buttons) => buttons.map(({ ariaLabel }) => ariaLabel ?? ''));
  return names.map((name) => /\d+/.exec(name)?.[0] ?? '');
}

async function startMember(id: string): Promise<void> {
  await page
    .getByRole('main')
    .getByRole('button', { name: `Start member ${id}` })
    .click();
}

/** Takes the names of the sections for the alert, the handover notes and the diagnosis. */
async function expectDrillScreenToFit(...sections: readonly string[]): Promise<void> {
  const parts = sections.map((name) => [name, page.getByRole('region', { name, exact: true })] as const);
  const account = page.getByRole('region', { name: /^(What happened|故障概况)$/ });
  const timeline = page.getByRole('main').getByRole('figure');
  await expect.poll(() => partsOutOfView({ ...Object.fromEntries(parts), account, timeline })).toEqual([]);
}

async function switchLanguage(language: 'en' | 'zh'): Promise<void> {
  live.setPreferences({ language });
  await page.reload();
}

/** Waits for the drill to end and for the original console to show a passing report. */
async function expectPassingReport(title: string): Promise<void> {
  // The debrief opens before its verdicts are known.
  await page.getByRole('main').getByText('Checking…').first().waitFor({ timeout: 180_000 });
  expect(await page.getByRole('main').locator('.takeaways').innerText()).toMatch(
    /^What happened.*Decisive clue/s,
  );
  await page.getByRole('toolbar', { name: 'Report' }).waitFor({ timeout: 180_000 });
  expect(await page.getByRole('main').getByRole('figure').textContent()).toMatch(
    /(Member|Server) \d: .*Leader/,
  );
  await page.getByRole('heading', { name: title, level: 1 }).waitFor();
  expect(new URL(page.url()).origin).toBe(new URL(live.address).origin);
  const reasons = await page.getByRole('main').locator('.why, .takeaways').allInnerTexts();
  expect(await page.getByText('Passed', { exact: true }).count(), reasons.join('\n')).toBeGreaterThan(0);
  const takeaways = page.getByRole('main').locator('.takeaways');
  expect(await takeaways.innerText()).toMatch(/Lesson.*What happened.*Decisive clue.*Next time/s);
  const verdicts = page.getByRole('main').locator('.verdicts');
  expect(await verdicts.innerText()).toMatch(/is back\s+Yes.*survives a restart\s+Yes/s);
  expect(
    await partsOutOfView({
      verdicts,
      timeline: page.getByRole('main').getByRole('figure'),
      lesson: takeaways.locator('> div').first(),
    }),
  ).toEqual([]);
}

describe.skipIf(!hasChromium)('drills on real ensembles', () => {
  beforeAll(async () => {
    live = await LiveConsole.open(['--members', '1']);
    page = await live.page('#/drills', { colorScheme: 'light', viewport });
    await overrideInputs(page, { 'drill.start': { holdMs: 2_000 } });
  });

  // A drill that a failed test left running would fail the next tests too.
  afterEach(async () => {
    await page.keyboard.press('Escape');
    if (await drillPanel().isVisible()) await abortDrill();
  });

  afterAll(() => live.close());

  it('guides the first drill, with the keyboard alone (D01)', async () => {
    const step = drillPanel().getByRole('region', { name: 'Next step' });
    const pressFocused = async (name: string) => {
      await step.locator(':focus', { hasText: name }).waitFor();
      await page.keyboard.press('Enter');
    };
    await page.getByRole('button', { name: 'Open lesson' }).waitFor();
    expect(await page.getByText(/^0 of \d+ done$/).allInnerTexts()).toEqual(
      [13, 14, 16].map((steps) => `0 of ${steps} done`),
    );
    expect(await accessibilityViolations(page)).toEqual([]);
    await page.getByRole('link', { name: /Checkout stalled briefly/ }).press('Enter');
    await page.getByRole('button', { name: 'Start drill' }).press('Enter');
    await pressFocused('Begin');
    const [id = ''] = await waitForMembers('Crashed', 1);
    await step.locator('fieldset button:focus').waitFor();
    await drillPanel().getByRole('img', { name: 'Alert' }).waitFor();
    await expectDrillScreenToFit('Briefing', 'Next step');
    expect(await accessibilityViolations(page)).toEqual([]);
    await page.keyboard.press('Tab');
    await pressFocused(`A start of member ${id}.`);
    await page
      .getByRole('main')
      .getByRole('button', { name: `Start member ${id}` })
      .waitFor();
    await pressFocused(`Start member ${id}`);
    await expectPassingReport('Checkout stalled briefly');
    expect(await accessibilityViolations(page)).toEqual([]);
    await page.getByRole('button', { name: 'Next lesson' }).press('Enter');
    await page.getByRole('button', { name: 'The leader last.' }).press('Enter');
    expect(await accessibilityViolations(page)).toEqual([]);
    await page.getByRole('heading', { name: 'Drill: Config change not yet in effect' }).waitFor();
    await page.getByRole('link', { name: 'Drills', exact: true }).first().press('Enter');
    await page.getByText(/^A majority elects a new leader/).waitFor();
  }, 300_000);

  it('continues a drill in a new tab and keeps the selected theme (D05)', {
    tags: ['exhaustive'],
    timeout: 300_000,
  }, async () => {
    await startDrill('Deployments hanging');
    const drill = page.url();
    await page.close();
    page = await live.page('#/drills');
    live.setPreferences({ theme: 'dark' });
    await page.getByRole('button', { name: 'Continue', exact: true }).click();
    await drillPanel().waitFor();
    expect(new URL(page.url()).origin).toBe(new URL(drill).origin);
    expect(await page.locator('html').getAttribute('data-theme')).toBe('dark');

    const ids = await waitForMembers('Crashed', 3);
    await decide(/^Inspect the three directories/);
    for (const id of ids) await startMember(id);
    await expectPassingReport('Deployments hanging');
    expect(await page.locator('html').getAttribute('data-theme')).toBe('dark');
    await goTo(page, '#/drills/history');
    await page.getByRole('row', { name: /Deployments hanging.*Guided/ }).waitFor();
  });

  it('finds a corrupt log in the process logs and replaces the member, unassisted (D13)', async () => {
    await startDrill('Member down after patching', 'Unassisted');
    await drillPanel().getByRole('img', { name: 'Alert' }).waitFor();
    const [id = ''] = await waitForMembers('Down', 1);
    expect(await page.getByRole('main').innerText()).not.toMatch(/corrupt|checksum|replace/i);
    await expectDrillScreenToFit('Alert and user reports', 'Handover notes', 'Diagnosis');
    await switchLanguage('zh');
    await expectDrillScreenToFit('告警与用户反馈', '交接说明', '诊断');
    await switchLanguage('en');
    await page.getByRole('button', { name: 'Evidence' }).click();
    await page.getByRole('menuitem', { name: 'Process logs' }).click();
    await page.getByRole('searchbox', { name: 'Search logs' }).fill('Exiting');
    await page.getByText(new RegExp(`checksum mismatch.*members/${id}/data`)).waitFor();
    await diagnose([id], 'Corrupt log');
    await page.getByRole('link', { name: 'Recovery', exact: true }).click();
    await page.getByRole('link', { name: /^Replace a member/ }).click();
    const steps = page.getByRole('region', { name: 'Replace a member' });
    await steps.getByRole('radio', { name: `Member ${id}` }).click();
    expect(await accessibilityViolations(page)).toEqual([]);
    await steps.getByRole('button', { name: `Replace member ${id}` }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Replace', exact: true }).click();
    await expectPassingReport('Member down after patching');
    await page.getByRole('button', { name: 'Data directory missing or rejected' }).click();
    await page.getByRole('complementary', { name: 'Runbook' }).press('Escape');
    await page.getByRole('radio', { name: 'Replay' }).click();
    await page.getByRole('region', { name: 'Ensemble', exact: true }).waitFor();
    expect(await page.getByRole('main').innerText()).not.toContain('unassisted drill');
  }, 300_000);

  it('forces quorum recovery from the only survivor (D18)', {
    tags: ['exhaustive'],
    timeout: 300_000,
  }, async () => {
    await startDrill('All members unreachable');
    await page.keyboard.press('h');
    const findings = page.getByRole('dialog').getByText(/^The data directory of member \d is missing$/);
    await expect.poll(() => findings.count()).toBe(2);
    const findingText = await findings.allTextContents();
    await page.keyboard.press('Escape');
    const lost = findingText.map((text) => /\d/.exec(text)?.[0] ?? '').sort();
    await decide(/^Once you know that no copy/);
    await page.getByRole('link', { name: 'Recovery', exact: true }).first().click();

    const steps = page.getByRole('region', { name: 'Force quorum recovery' });
    for (const id of lost)
      await steps
        .getByRole('checkbox', { name: `No copy of the data directory of member ${id} exists` })
        .click();
    await steps.getByRole('button', { name: 'Take a backup now' }).click();
    await steps.getByText(/after the outage started/).waitFor();
    const survivor = ['1', '2', '3'].find((id) => !lost.includes(id)) ?? '';
    await steps.getByRole('textbox', { name: /to confirm/ }).fill(`survivor ${survivor}`);
    await steps.getByRole('button', { name: `Recover from member ${survivor}` }).click();
    for (const id of lost) {
      const replace = steps.getByRole('button', { name: `Replace member ${id}` });
      await replace.click();
      // The next button is disabled only once the console has seen this change start.
      await replace.waitFor({ state: 'detached' });
    }
    await expectPassingReport('All members unreachable');
  });

  it('names a surprise drill only in its report', async () => {
    const levelOne = /D0[13]|Checkout stalled briefly|Config change not yet in effect/;
    await openCatalogue();
    await page.getByLabel('Level', { exact: true }).selectOption('Level 1 of 5');
    expect(await accessibilityViolations(page)).toEqual([]);
    await page.getByRole('button', { name: 'Start surprise drill' }).click();
    await waitUntilRunning();
    await page.getByRole('link', { name: 'Drills', exact: true }).click();
    await page.getByRole('main').getByRole('heading', { name: 'Surprise drill' }).waitFor();
    expect(
      `${await page.title()} ${await page.getByRole('banner').innerText()} ${await page.getByRole('main').innerText()}`,
    ).not.toMatch(levelOne);
    await abortDrill();
    await page.getByRole('heading', { name: levelOne, level: 1 }).waitFor();
  }, 300_000);

  it('lists completed runs in the history', async () => {
    await goTo(page, '#/drills/history');
    await page
      .getByRole('row', { name: /Checkout stalled briefly.*Guided/ })
      .first()
      .waitFor();
    await page.getByRole('row', { name: /Member down after patching.*Unassisted/ }).waitFor();
    await page
      .getByRole('row', { name: /^Disks/ })
      .getByRole('link', { name: /^D13, passed/ })
      .waitFor();
    expect(await accessibilityViolations(page)).toEqual([]);
  });

  // This seed selects the overload drill, whose load slows every test that runs beside it.
  it('plays a surprise drill on Raft from the alert to the debrief', {
    tags: ['exhaustive', 'alone'],
    timeout: 400_000,
  }, async () => {
    await startSurprise(/Raft/, '2745774379@4iqaov');
    await page.getByRole('button', { name: 'Hide drill panel' }).click();
    await drillPanel().waitFor({ state: 'detached' });
    await page.keyboard.press('d');
    expect(await drillPanel().innerText()).toContain('Writes are slow');
    await diagnose([], 'overload');
    await drillPanel()
      .getByText(/The previous shift adds.*\/features/)
      .waitFor();
    await goTo(page, '#/znodes/features');
    await page.getByRole('treeitem', { name: /features/ }).click();
    await page.keyboard.press('ArrowRight');
    await page.getByRole('treeitem', { name: /eager-refresh|live-presence|prefetch-all/ }).click();
    await page.locator('nav[title^="/features/"]').waitFor();
    await page.getByRole('button', { name: 'Edit', exact: true }).click();
    await page.getByRole('textbox', { name: 'New data as text' }).fill('off');
    await page.getByRole('button', { name: 'Review change' }).click();
    await page.getByRole('button', { name: /^Write if still version/ }).click();
    await expectPassingReport('Player logins timing out');
  });

  it.skipIf(isZooKeeperMissing)(
    'plays a surprise drill on Apache ZooKeeper from the alert to the debrief',
    { tags: ['exhaustive'], timeout: 400_000 },
    async () => {
      await startSurprise(/ZooKeeper/, '1741649236@h64h0c');
      const editor = page.getByRole('textbox', { name: 'Content of conf/zoo.cfg' });
      await page.getByRole('button', { name: 'Hide terminal' }).click();
      const [id = ''] = await waitForMembers('(?!Leader|Follower)', 1);
      await goTo(page, `#/recovery?member=${id}`);
      await editor.press('Control+End');
      await editor.getByText('server.5').waitFor();
      await diagnose([id], 'misconfiguration', 'server.5');
      for (const name of ['server.5', 'server.4']) {
        await editor.getByText(name).click({ clickCount: 3 });
        await page.keyboard.press('Backspace');
      }
      await page.getByRole('button', { name: 'Save', exact: true }).click();
      await page.getByText('Saved. The server reads this file').waitFor();
      await page.getByRole('button', { name: 'Restart', exact: true }).click();
      await page.getByRole('dialog').getByRole('button', { name: 'Restart', exact: true }).click();
      await expectPassingReport('Server stuck in leader election');
    },
  );

  it.skipIf(isZooKeeperMissing)(
    'follows both walk-throughs by clicking each command that they show (Z01)',
    { tags: ['exhaustive'], timeout: 600_000 },
    async () => {
      await live.close();
      live = await LiveConsole.open(['--terminal']);
      page = await live.page('#/lab/Z01/course', { viewport });
      await followWalkthrough(6, /^Let the server synchronize/);
      await page.getByRole('main').locator('.story code', { hasText: 'zk_copy' }).waitFor();
      await page.getByRole('main').locator('.ln-mark', { hasText: 'zk_start' }).first().waitFor();
      await page.context().close();
      page = await live.page('#/lab/Z01/course', { viewport });
      await followWalkthrough(9, /^Keep the copy/);
    },
  );

  it.skipIf(isZooKeeperMissing)(
    'repairs a guided ZooKeeper drill with the incident, and marks the run as assisted (Z03)',
    { tags: ['exhaustive'], timeout: 400_000 },
    async () => {
      await page.context().close();
      page = await live.page('#/drills/Z03', { viewport });
      await page.getByRole('button', { name: 'Start drill' }).click();
      await buttonOf(page, 'Diagnose this outage').waitFor(slowStep);
      await page
        .getByRole('figure', { name: 'Timeline' })
        .getByText(/^Server \d: .*Down$/)
        .waitFor();
      await buttonOf(page, 'Diagnose this outage').click();
      await decide(/^The value of its/);
      await buttonOf(page, 'Show the plan').click(slowStep);
      // The plan is saved before its first question. Its last phase, the verification, needs no approval.
      await buttonOf(page, 'Run on the servers').waitFor(slowStep);
      const phases = await page.getByRole('list', { name: 'Phases' }).locator('> li').all();
      for (const phase of phases.slice(0, -1))
        await phase.getByRole('button', { name: 'Run on the servers' }).click(slowStep);
      await untilVerified(page);
      await expectPassingReport('Server down after a power failure');
      await page
        .locator('#main')
        .getByText(/guided · assisted by Muster's diagnosis/)
        .waitFor();
      expect(readdirSync(live.path('incidents')).filter((name) => !name.startsWith('.'))).toEqual([]);
    },
  );
});

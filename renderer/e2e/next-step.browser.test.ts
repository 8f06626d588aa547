// Repairs generated failures by pressing only the button that the Overview offers.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { describe, expect, it, onTestFinished } from 'vitest';
import { buildFolder, hasChromium, launchChromium } from '#renderer/testing/chromium.ts';
import { decide } from '#renderer/testing/decide.ts';
import { runRepair } from '#verify/repair-runs/run.ts';
import { generateScenario } from '#verify/repair-runs/scenario.ts';

async function pressNextStep(page: Page): Promise<void> {
  const step = page.getByRole('main').getByRole('region', { name: 'Next step' });
  const button = step.getByRole('button');
  const hasPreview = (await button.innerText()).endsWith('…');
  const isDecision = (await button.innerText()).startsWith('Decide');
  await button.click();
  if (isDecision) await decide(page, 0);
  else if (hasPreview)
    await page
      .getByRole('dialog')
      .getByRole('button', { name: /^(?!Cancel|Close)/ })
      .click();
  await step.getByRole('button', { disabled: true }).waitFor({ state: 'detached', timeout: 120_000 });
  expect(await step.getByRole('alert').allInnerTexts()).toEqual([]);
}

describe.skipIf(!hasChromium)('the next step on the Overview', () => {
  it.each(['2002', '2102'])('repairs the generated failure %s', { tags: ['exhaustive'] }, async (seed) => {
    const folder = mkdtempSync(join(tmpdir(), 'muster-console-'));
    const browser = await launchChromium();
    onTestFinished(() => browser.close().then(() => rmSync(folder, { recursive: true })));
    const page = await browser.newPage({ locale: 'en-US' });
    let presses = 0;
    await runRepair(generateScenario(seed), {
      folder,
      program: join(buildFolder, 'node/muster.js'),
      log: () => undefined,
      async takeStep(_step, address) {
        if (presses++ === 0) await page.goto(address);
        await pressNextStep(page);
      },
    });
    expect(presses).toBeGreaterThan(1);
  });
});

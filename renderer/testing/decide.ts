/** Takes a choice in the open dialog of a permanent quorum loss. */
import type { Page } from 'playwright-core';

const timeout = 120_000;

/** Returns the rows of the lost writes before the choice and after it. */
export async function decide(page: Page, position: number): Promise<Record<'before' | 'after', string[]>> {
  const dialog = page.getByRole('dialog');
  const choice = dialog.getByRole('list', { name: 'Choices' }).getByRole('listitem').nth(position);
  const request = await choice.locator('label').innerText({ timeout });
  const before = await choice.locator('tbody tr').allInnerTexts();
  await choice.getByRole('textbox').fill(request.split('"')[1] ?? '');
  await page.keyboard.press('Enter');
  const next = dialog.getByRole('button', { name: 'Continue' });
  await next.waitFor({ timeout });
  const after = await dialog.locator('tbody tr').allInnerTexts();
  await next.click();
  return { before, after };
}

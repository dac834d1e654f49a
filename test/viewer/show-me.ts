/** Plays the explanations of the live page to their end. */
import type { Page } from 'playwright-core';
import { expect } from 'vitest';
import { settled } from './layout.ts';

/** Presses the key that plays a failure, and then goes back to the live cluster. */
export async function expectRedLampAfter(page: Page, key: string, what: string): Promise<void> {
  await page.keyboard.press(key);
  await settled(page);
  await page.locator('[aria-label=step]').press('End');
  await settled(page);
  expect.soft(await page.locator('.lamps .violated').count(), what).toBe(1);
  expect.soft(await page.innerText('.stage'), what).not.toContain('undefined');
  await page.keyboard.press('v');
  await settled(page);
}

export async function expectShown(page: Page, rules: readonly string[]): Promise<void> {
  for (const rule of rules) {
    await page.selectOption('[aria-label="break it"]', rule);
    await settled(page);
    await expectRedLampAfter(page, 'f', rule);
  }
}

/** Checks the first picture of a lesson: is it empty, or is a short form unexplained? */
import type { Page } from 'playwright-core';

/** Each kind of short form, and what the caption or the line of symbols must then contain. */
const SHORT_FORMS: readonly (readonly [form: RegExp, explanation: (form: string) => RegExp])[] = [
  // "AE AppendEntries", or "Practical Byzantine Fault Tolerance".
  [/\b[A-Z]{2,}\b/g, (form) => new RegExp(form.split('').join('[a-z]+ ?'))],
  [/\bc\d\b/g, () => /client/],
  [/\bk\d\b/g, (form) => new RegExp(`(?:name|key) ${form}`)],
  [/(?<![\w.])\d+\.n\d(?!\.\d)/g, () => /ballot/],
  [/\bn\d\.\d+\.\d+/g, () => /transaction, named/],
  [/\b\df\b/g, () => /\bf is the number/],
];

export async function openingProblems(page: Page): Promise<string[]> {
  const shown = await page.locator('h1, .picture, #lesson-text').allInnerTexts();
  const said = (await page.locator('#lesson-text, .new-symbols').allInnerTexts()).join(' ');
  const unexplained = SHORT_FORMS.flatMap(([pattern, explanation]) =>
    (shown.join(' ').match(pattern) ?? []).filter((form) => !explanation(form).test(said)),
  );
  // A question may come before the first event.
  const isEmpty = (await page.locator('.slot, .message, .flight, .question').count()) === 0;
  return [
    ...(isEmpty ? ['no node has stored anything, and no message is drawn'] : []),
    ...[...new Set(unexplained)].map((form) => `${form} is not explained`),
  ];
}

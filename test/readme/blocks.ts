/** Reads the examples of the manual. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

/** The code blocks of one language in a page of the checkout. */
export function blocks(page: string, language: string): string[] {
  const block = new RegExp(`(?<=^\`\`\`${language}\n)[^]*?(?=^\`\`\`)`, 'gm');
  return readFileSync(join(import.meta.dirname, '../..', page), 'utf8').match(block) ?? [];
}

/** The README's Vitest test as a plain module, which runs the test's body when it is loaded. */
export function readmeProperty(): string {
  const [example = ''] = blocks('README.md', 'ts');
  return example
    .replace("import { test } from 'vitest';\n", '')
    .replace(/^test\(.*\{\n([^]*)^\}\);\n/m, '$1');
}

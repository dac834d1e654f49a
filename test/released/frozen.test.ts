/** The files of releases are evidence of what users have, so nobody may rewrite them. */
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

const here = import.meta.dirname;
const MAY_CHANGE = /^(?:README\.md|hashes\.txt|samples\.ts|[\w-]+\.test\.ts)$/;

test('every file of a release has its recorded hash (else restore it; do not record anew)', () => {
  const below = (folder: string) =>
    readdirSync(join(here, folder), { recursive: true, encoding: 'utf8' }).map((path) =>
      join(folder, path).replaceAll('\\', '/'),
    );
  const lines = [...below('.'), ...below('../trace/format-2')]
    .filter((path) => !MAY_CHANGE.test(path) && statSync(join(here, path)).isFile())
    .map((path) => {
      const bytes = readFileSync(join(here, path));
      return `${createHash('sha256').update(bytes).digest('hex')}  ${path}`;
    });
  const recorded = readFileSync(join(here, 'hashes.txt'), 'utf8').trim().split('\n');
  expect(new Set(lines)).toEqual(new Set(recorded));
});

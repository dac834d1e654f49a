/**
 * Builds and packs the package once, before the outside tests. Test files run side by side, so
 * none of them may write to `dist/` or `tools/node_modules`.
 */
import { execSync } from 'node:child_process';
import { mkdtempSync, readdirSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { TestProject } from 'vitest/node';

declare module 'vitest' {
  interface ProvidedContext {
    tarball: string;
  }
}

export function setup(project: TestProject): () => void {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'schism-packed-')));
  const options = { cwd: project.config.root, stdio: 'inherit' } as const;
  execSync('npm run --silent tools', options);
  execSync(`npm pack --silent --pack-destination "${folder}"`, options);
  project.provide('tarball', join(folder, readdirSync(folder)[0] ?? ''));
  return () => rmSync(folder, { recursive: true, force: true });
}

/** The PATH of a script. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { variablesFor } from '../../sim/programs/linux/variables.ts';
import { temporaryFolder } from '../cli/harness.ts';
import { needsLinux } from '../helpers/needs.ts';

const folder = temporaryFolder();

function script(name: string, text = '#!/bin/sh\n') {
  mkdirSync(dirname(join(folder, name)), { recursive: true });
  writeFileSync(join(folder, name), text, { mode: 0o755 });
  return join(folder, name);
}

test('a shim is replaced by the version of the shell', () => {
  needsLinux();
  const shims = dirname(script('.rbenv/shims/ruby'));
  const real = dirname(script('.rbenv/versions/3.3/ruby'));
  script('.rbenv/bin/rbenv', `#!/bin/sh\necho "${folder}/.rbenv/versions/$RBENV_VERSION/$2"\n`);
  onTestFinished(() => void vi.unstubAllEnvs());
  vi.stubEnv('PATH', shims);
  const firstFolder = (line: string) => variablesFor(script('node', line))['PATH']?.split(':')[0];
  vi.stubEnv('RBENV_VERSION', '3.3');
  expect(firstFolder('#!/usr/bin/env ruby\n')).toBe(real);
  expect(firstFolder('#!/usr/bin/env -S RBENV_VERSION=2.7 ruby\n')).toBe(shims);
  vi.stubEnv('RBENV_VERSION', 'not-installed');
  expect(firstFolder('#!/usr/bin/env ruby\n')).toBe(shims);
});

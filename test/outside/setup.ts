/**
 * Builds, packs and installs the package once, before the outside tests. Test files run side by
 * side, so none of them may write to `dist/` or install into `scripts/tools`.
 */
import { execSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, realpathSync } from 'node:fs';
import { rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import type { TestProject } from 'vitest/node';
import { installExtras } from '../../scripts/extras.mjs';

declare module 'vitest' {
  interface ProvidedContext {
    tarball: string;
    /** A project that has installed nothing but the tarball. Tests copy it. */
    installed: string;
  }
}

/**
 * NODE_EXTRA_CA_CERTS triples the time of Node's start, and the tests start it often. Only the
 * package managers leave this machine, so they alone get the certificates, if npm has its own file.
 */
function keepCertificatesForInstalls(): void {
  const file = execSync('npm config get cafile', { encoding: 'utf8' }).trim();
  if (file === 'null') return;
  delete process.env['NODE_EXTRA_CA_CERTS'];
  Object.assign(process.env, { npm_config_cafile: file, YARN_HTTPS_CA_FILE_PATH: file });
}

/**
 * Links the checkout's compiled C and empty Postgres cluster, which each copy would build again.
 * Their names are hashes of their inputs, so a package that lacks a source still fails.
 */
function shareNativeCache(root: string, installed: string): void {
  const cache = 'node_modules/.cache/schism-servers';
  const link = join(installed, 'node_modules/schism', cache);
  mkdirSync(join(root, cache), { recursive: true });
  mkdirSync(dirname(link), { recursive: true });
  symlinkSync(join(root, cache), link, 'junction');
}

export function setup(project: TestProject): () => void {
  keepCertificatesForInstalls();
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'schism-packed-')));
  const options = { cwd: project.config.root, stdio: 'inherit' } as const;
  installExtras();
  execSync('npm run --silent tools', options);
  execSync(`npm pack --silent --pack-destination "${folder}"`, options);
  const tarball = join(folder, readdirSync(folder)[0] ?? '');
  const installed = join(folder, 'installed');
  mkdirSync(installed);
  writeFileSync(join(installed, 'package.json'), '{ "name": "mine", "private": true }\n');
  const flags = '--save-dev --silent --no-audit --no-fund --prefer-offline --prefix .';
  // Schism's dependencies go below it, so that a copy collides with no package of a project.
  const command = `npm install ${flags} --install-strategy=shallow "${tarball}"`;
  execSync(command, { ...options, cwd: installed });
  shareNativeCache(project.config.root, installed);
  // Go would compile its standard library twice for each target: with this flag and without.
  process.env['GOFLAGS'] = `${process.env['GOFLAGS'] ?? ''} -trimpath`;
  project.provide('tarball', tarball);
  project.provide('installed', installed);
  return () => rmSync(folder, { recursive: true, force: true });
}

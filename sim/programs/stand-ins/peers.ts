/**
 * Optional packages that stand-ins need. Schism checks their versions itself: with peer
 * dependencies, npm would refuse to install Schism in a project that uses an older version for its
 * own purposes.
 */
import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';

const peers: Readonly<Record<string, readonly [name: string, least: string]>> = {
  mqtt: ['aedes', '1.0.0'],
  postgres: ['@electric-sql/pglite', '0.6.3'],
};

/**
 * Returns a message that names the package to install for a stand-in, or null if none is missing.
 */
export function missingPeer(standIn: string, versionOf = installedVersion): string | null {
  const [name, least] = peers[standIn] ?? [];
  if (name === undefined || least === undefined) return null;
  const found = versionOf(name);
  if (found !== null && found.localeCompare(least, 'en', { numeric: true }) >= 0) return null;
  const needs = `${name} ${least} or later${found === null ? '' : `, not ${found}`}`;
  const remedy = `npm install --save-dev ${name}@latest, in the folder that installs schism`;
  return `the stand-in ${standIn} needs ${needs}: ${remedy}`;
}

export function installedVersion(name: string): string | null {
  const folders = createRequire(import.meta.url).resolve.paths(name) ?? [];
  const file = folders.map((folder) => join(folder, name, 'package.json')).find(existsSync);
  if (file === undefined) return null;
  return (JSON.parse(readFileSync(file, 'utf8')) as { readonly version: string }).version;
}

/**
 * Caches what running a cluster has shown: its setup, its trial start and the determinism check.
 * A result stays on disk until a setting, a file that a program has read, or Schism changes.
 */
import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expectBlocking, holdsSecrets, maskSecrets } from '../../../support/io/index.ts';
import type { CachedResult } from '../../../scenario/index.ts';
import type { Executable } from '../../machine/index.ts';
import { runtime } from '../runtime.ts';
import { recall, store } from './bundle-cache.ts';
import { listInputs } from './inputs.ts';

export type ResultCache = <Value>(key: unknown) => CachedResult<Value>;

/** Faster work costs about as much as checking its files. */
const SLOW_MS = 150;

function withoutFolders(paths: readonly string[]): string[] {
  return paths.filter((path) => statSync(path, { throwIfNoEntry: false })?.isDirectory() !== true);
}

function listRuntime(): string[] {
  const own = fileURLToPath(import.meta.url);
  const files = ['programs', 'engine', 'scenario'].flatMap((name) => {
    const folder = fileURLToPath(new URL(`../../../${name}`, import.meta.url));
    const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' });
    return paths.map((one) => join(folder, one));
  });
  return [...files, ...listInputs([own], own)];
}

/** `settings`: everything about the cluster that is not in the inputs of its programs, as JSON. */
export function resultCache(settings: unknown, programs: readonly Executable[]): ResultCache {
  const all = programs.flatMap((one) => [...(one.before ?? []), one]);
  const inputs = all.flatMap((one) => one.inputs ?? []);
  const ofStandIns = all.flatMap((one) => (one.isStandIn ? (one.inputs ?? []) : []));
  const ofUser = inputs.filter((one) => !ofStandIns.includes(one));
  const host = [process.execPath, process.version];
  return <Value>(key: unknown): CachedResult<Value> => {
    const name = JSON.stringify([key, host, settings, inputs.map((one) => one.name)]);
    const began = Date.now();
    // A debugger must be able to stop in the setup.
    const isUsable = inputs.length === all.length && !runtime.isInspected;
    const keep = (value: Value) => {
      if (!isUsable) return;
      const readAt = new Map<string, number>();
      const note = (paths: readonly string[], time: number): void => {
        for (const path of paths) readAt.set(path, Math.min(time, readAt.get(path) ?? Infinity));
      };
      for (const one of ofUser) note(one.files(), one.readAt);
      // Schism and its stand-ins are loaded once, and other tools write to the folders around them.
      for (const one of ofStandIns) note(withoutFolders(one.files()), one.readAt);
      const newest = ofUser.length > 0 ? ofUser : ofStandIns;
      note(withoutFolders(listRuntime()), Math.min(...newest.map((one) => one.readAt)));
      // A setup may have stored a secret in any form, and an entry's name is a hash of `name`.
      if (maskSecrets(name) !== name || [...readAt.keys()].some(holdsSecrets)) return;
      store(name, { value, files: [...readAt.keys()] }, (path) => readAt.get(path) ?? 0);
    };
    return {
      recall() {
        const known = isUsable ? (recall(name) as Value | undefined) : undefined;
        // These programs were slow to start, so their runs will be too.
        if (known !== undefined) expectBlocking();
        return known;
      },
      store: keep,
      storeIfSlow: (value) => (Date.now() - began < SLOW_MS ? undefined : keep(value)),
    };
  };
}

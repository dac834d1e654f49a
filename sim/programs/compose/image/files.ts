/** Finds the files of a container in the project, by following COPY lines and mounts backwards. */
import { existsSync } from 'node:fs';
import { basename, dirname, join, parse, posix, sep } from 'node:path';
import { isFile, isFolder } from '../../../support/io/index.ts';
import type { Copied } from './dockerfile.ts';

/** The paths on this machine that a path of a container may stand for, the likeliest first. */
export type Locate = (path: string) => string[];

/**
 * A build writes files that no COPY names. They are looked for beside a copied package.json, and
 * at last in `fallback`: the build context, taken as the working directory.
 */
export function locator(copies: readonly Copied[], fallback: Copied | null): Locate {
  return (given) => {
    // Callers resolve paths as the host does. On Windows, that adds a drive and backslashes.
    const path = given.replace(parse(given).root, '/').replaceAll(sep, '/');
    const sure = candidates(copies, path, false);
    const guessed = candidates(fallback === null ? copies : [fallback, ...copies], path, true);
    return [...new Set([...sure.filter((one) => existsSync(one)), ...guessed, ...sure])];
  };
}

const isManifest = (path: string) => /^package[^/]*(?:\.json\*?|\*)$/.test(basename(path));

function candidates(copies: readonly Copied[], path: string, mayGuess: boolean): string[] {
  return copies.toReversed().flatMap(({ source, from, target }) => {
    const way = posix.relative(target, path);
    const inSource = (one: string) =>
      from === undefined ? [one] : candidates(from.copies, one.replaceAll('\\', '/'), mayGuess);
    if (mayGuess && isManifest(source)) {
      const folder = basename(target) === 'package.json' ? posix.dirname(target) : target;
      const below = posix.relative(folder, path);
      return below.startsWith('..') ? [] : inSource(join(dirname(source), below));
    }
    if (way.startsWith('..')) return [];
    if (source.includes('*')) {
      const matches = basename(source) === '*' || matchesPattern(way, basename(source));
      return matches ? inSource(join(dirname(source), way)) : [];
    }
    const places = inSource(source);
    const file = places.find(isFile);
    // A single file is copied to the target, or into it.
    if (file !== undefined) return way === '' || way === basename(source) ? [file] : [];
    return mayGuess || places.some(isFolder) ? inSource(join(source, way)) : [];
  });
}

/** Whether a name matches a pattern with `*`. */
export function matchesPattern(name: string, pattern: string): boolean {
  const literals = pattern.split(/\*+/).map((text) => RegExp.escape(text));
  return new RegExp(`^${literals.join('[^/]*')}$`).test(name);
}

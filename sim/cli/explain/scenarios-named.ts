/** Finds the shipped lessons and scenarios that a user may mean by a name such as `figure8`. */
import { basename, join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { scenarioFiles } from '../../load/registry/index.ts';
import { packageRoot } from '../../support/package/index.ts';
import { quoted } from '../terminal/index.ts';

const lettersOf = (name: string): string => basename(name).toLowerCase().replaceAll(/[-_ ]/g, '');

/** Lines to add to an error message, or '' if nothing has that name. */
export function scenariosNamed(name: string, call: string): string {
  const folder = fileURLToPath(new URL('scenarios', packageRoot()));
  const commands = scenarioFiles(folder)
    .filter(({ id }) => lettersOf(id) === lettersOf(name))
    .flatMap(({ id, path, text }) => {
      const run = `  ${call} ${quoted(relative('.', join(folder, path)))}`;
      return /^lesson:/m.test(text) ? [`  ${call} view --lessons ${id}`, run] : [run];
    });
  if (commands.length === 0) return '';
  return ['', 'To open a lesson or run a scenario with this name:', ...commands].join('\n');
}

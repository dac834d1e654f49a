/** Expands patterns such as `scenarios/*.yaml`, which the shells of Windows pass on as they are. */
import { existsSync } from 'node:fs';
import { sep } from 'node:path';
import type { Command } from 'commander';
import { UsageError } from './terminal/index.ts';

/** The names of the arguments that are paths. */
const PATH_ARGUMENT = /^(?:files?|scenarios?|traces?|folders|left|right)$/;
/** Only `*` and `?` are wildcards, because the names of folders often have brackets. */
const OTHER_SYNTAX = /[()[\]{}!+@|\\]/g;

/** As in a shell, a pattern that matches nothing stays, and the command reports a missing file. */
async function expand(word: string): Promise<string[]> {
  if (!/[*?]/.test(word) || existsSync(word)) return [word];
  const { glob } = await import('tinyglobby');
  const path = word.replaceAll(sep, '/');
  const folder = path.slice(0, path.lastIndexOf('/', path.search(/[*?]/)) + 1);
  const pattern = path.slice(folder.length).replaceAll(OTHER_SYNTAX, '\\$&');
  const options = { cwd: folder || '.', onlyFiles: false, expandDirectories: false };
  const found = await glob(pattern, options);
  return found.length === 0 ? [word] : found.toSorted().map((name) => folder + name);
}

/** Replaces the patterns among a command's arguments, before its action gets them. */
export async function expandPatterns(command: Command): Promise<void> {
  for (const [i, argument] of command.registeredArguments.entries()) {
    if (!PATH_ARGUMENT.test(argument.name())) continue;
    const words = [command.processedArgs[i] as string | string[]].flat();
    const paths = (await Promise.all(words.map(expand))).flat();
    if (!argument.variadic && paths.length > 1) {
      throw new UsageError(
        `${words[0]} matches ${paths.length} files: name one of them, such as ${paths[0]}`,
      );
    }
    command.processedArgs[i] = argument.variadic ? paths : paths[0];
  }
}

/** Expands patterns such as `scenarios/*.yaml`, which the shells of Windows pass on as they are. */
import { existsSync, globSync } from 'node:fs';
import { sep } from 'node:path';
import type { Command } from 'commander';
import { UsageError } from './terminal/index.ts';

/** The names of the arguments that are paths. */
const PATH_ARGUMENT = /^(?:files?|scenarios?|traces?|folders|left|right)$/;

/** Only `*` and `?` are wildcards, because names often have brackets. Node cannot quote a brace. */
const quoted = (pattern: string): string =>
  pattern.replaceAll(/[[(]/g, '[$&]').replaceAll('{', '?');

/** As in a shell, a pattern that matches nothing stays, and the command reports a missing file. */
function expand(word: string): string[] {
  if (!/[*?]/.test(word) || existsSync(word)) return [word];
  const path = word.replaceAll(sep, '/');
  const folder = path.slice(0, path.lastIndexOf('/', path.search(/[*?]/)) + 1);
  const options = { cwd: folder || '.', followSymlinks: true };
  const found = globSync(quoted(path.slice(folder.length)), options);
  return found.length === 0 ? [word] : found.toSorted().map((name) => folder + name);
}

/** Replaces the patterns among a command's arguments, before its action gets them. */
export function expandPatterns(command: Command): void {
  for (const [i, argument] of command.registeredArguments.entries()) {
    if (!PATH_ARGUMENT.test(argument.name())) continue;
    const words = [command.processedArgs[i] as string | string[]].flat();
    const paths = words.flatMap(expand);
    if (!argument.variadic && paths.length > 1) {
      throw new UsageError(
        `${words[0]} matches ${paths.length} files: name one of them, such as ${paths[0]}`,
      );
    }
    command.processedArgs[i] = argument.variadic ? paths : paths[0];
  }
}

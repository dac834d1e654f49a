/** A service in another language: the executable that the user names runs with its command. */
import { basename, dirname, resolve } from 'node:path';
import { isFile, isFolder } from '../../support/io/index.ts';
import type { Step } from './command/state.ts';
import { splitWords } from './command/words.ts';
import type { Container } from './container.ts';
import { substitute } from './file/substitute.ts';
import { own, type Env, type Findings } from './findings.ts';

/** They start the command that follows them. */
const WRAPPER = /^(?:exec|tini|dumb-init|--)$/;
const OPERATOR = /[;&|<>`\n]|\$\(/;

/** `args`, if there are any, replace those of the container's command. */
export function executableStep(
  file: string,
  container: Container,
  { env, args }: { readonly env: Env; readonly args: readonly string[] },
  found: Findings,
): Step {
  const { locate } = container;
  const cwd = locate(container.cwd).find(isFolder) ?? dirname(file);
  // A file that the image has copied is read from the project.
  const onHost = (path: string) => locate(resolve(path)).find(isFile) ?? path;
  const words = args.length > 0 ? args : argumentsOf(file, container, env, found);
  const located = words.map((word) => word.replace(/(?<=^|=)\/.*/, onHost));
  return { file, args: located, env, preloads: [], cwd };
}

function argumentsOf(file: string, container: Container, env: Env, found: Findings): string[] {
  const { value, place } = container.command;
  const skipWrappers = (all: readonly string[]) =>
    all.slice(
      Math.max(
        all.findIndex((word) => !WRAPPER.test(basename(word))),
        0,
      ),
    );
  const words = skipWrappers(value);
  const [shell = '', flag, script = ''] = words;
  if (/^(?:ba|da|a)?sh$/.test(basename(shell)) && flag === '-c') {
    const expanded = substitute(script.trim(), { lookUp: (name) => own(env, name), problem() {} });
    const split = OPERATOR.test(script.trim()) ? null : splitWords(expanded);
    if (split === null) {
      const remedy = `give the arguments of ${basename(file)} as \`args\` in \`programs\``;
      found.problem(place, `the command is a shell script: ${remedy}`);
    }
    return skipWrappers(split ?? []).slice(1);
  }
  const [first = ''] = words;
  // An image that is not built here may have an entry point, to which the command is appended.
  const isProgram = container.isBuilt || first.includes('/') || basename(file).startsWith(first);
  return isProgram && !first.startsWith('-') ? words.slice(1) : words;
}

/** The path, text and command of a test file for a given runner. */
import { posix } from 'node:path';
import { quoted } from '../io/index.ts';
import type { TestRunner } from './detect.ts';

interface TestFile {
  readonly comment?: readonly string[];
  /** The imported names, by module. */
  readonly imports: Readonly<Record<string, readonly string[]>>;
  /** Code between the imports and the tests. */
  readonly declarations?: string;
  readonly tests: readonly Test[];
}

interface Test {
  readonly comment?: string;
  /** As a string literal. */
  readonly title: string;
  /** The lines of an expression whose value is a promise. */
  readonly body: readonly string[];
}

/** A written test counts runs, so its timeout only has to end a hang, even on a busy machine. */
export const TIMEOUT = '3_600_000';

/** Relative to the project. `stem`: the name without `.test.ts`, with a folder if it needs one. */
export function testPath({ folder, suffix }: TestRunner, stem: string): string {
  return posix.join(folder, `${stem}${suffix}`);
}

export function testCommand({ command }: TestRunner, ...paths: readonly string[]): string {
  return [command, ...paths.map(quoted)].join(' ');
}

/** How the test at `from` names `path`; both are relative to the project. */
export function importPath(from: string, path: string): string {
  const relative = posix.relative(posix.dirname(from), path) || '.';
  return /^\.\.?(?:\/|$)/.test(relative) ? relative : `./${relative}`;
}

export function testFileText(runner: TestRunner, file: TestFile): string {
  const { comment = [], imports, declarations, tests } = file;
  const modules = { ...imports, ...(runner.module !== null && { [runner.module]: ['test'] }) };
  const head = [
    ...comment.map((line) => `// ${line}`),
    ...Object.entries(modules).map(([module, names]) =>
      runner.syntax === 'import'
        ? `import { ${names.join(', ')} } from '${module}';`
        : `const { ${names.join(', ')} } = require('${module}');`,
    ),
  ];
  const parts = [head.join('\n'), declarations, ...tests.map((test) => testText(runner, test))];
  return `${parts.filter(Boolean).join('\n\n')}\n`;
}

function testText({ name }: TestRunner, { comment, title, body }: Test): string {
  // Only node:test takes the timeout before the function.
  const [before, after] =
    name === 'node' ? [` { timeout: ${TIMEOUT} },`, ''] : ['', `, ${TIMEOUT}`];
  return [
    ...(comment === undefined ? [] : [`// ${comment}`]),
    `test(${title},${before} async () => {`,
    `  await ${body.join('\n  ')};`,
    `}${after});`,
  ].join('\n');
}

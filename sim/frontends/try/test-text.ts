/** The source of the test that repeats what `schism try` has run. */
import { testFileText, type TestRunner } from '../../support/test-runner/index.ts';
import { fields, indented, quote, WIDTH } from './literals.ts';

export interface WrittenTest {
  readonly title: string;
  /** What it found, if anything. */
  readonly comment: string | undefined;
  readonly options: { readonly regressions?: string };
  /** The source of a client of its own. */
  readonly client: string | undefined;
}

/** Each test keeps its failures in a folder of its own. */
export function folderNameOf(title: string): string {
  const words = title.toLowerCase().match(/[a-z\d]+/g);
  return words?.join('-').slice(0, 80) ?? 'service';
}

/** `shared`: the options of `simulate` that all tests have, without the client. */
export function testText(
  runner: TestRunner,
  shared: object,
  client: string,
  tests: readonly WrittenTest[],
): string {
  const type = 'compose' in shared ? 'ComposeOptions' : 'SimulateOptions';
  const isTyped = runner.suffix.endsWith('.ts');
  const all = [...fields(shared, WIDTH - 2), client];
  return testFileText(runner, {
    comment: ['Written by `schism try`. Edit `client`, and add `finally` to check your data.'],
    imports: { schism: ['simulate', ...(isTyped ? [`type ${type}`] : [])] },
    declarations: `const service${isTyped ? `: ${type}` : ''} = {\n${indented(all)}\n};`,
    tests: tests.map(({ title, comment, options, client: own }) => {
      const { regressions = `./regressions/${folderNameOf(title)}` } = options;
      const given = [
        '...service',
        ...fields({ ...options, strict: true, regressions }, WIDTH - 4),
        ...(own ? [own] : []),
      ];
      return {
        title: quote(title),
        ...(comment !== undefined && { comment: comment.replaceAll(/[\s\p{C}]+/gu, ' ') }),
        body: `simulate({\n${indented(given)}\n})`.split('\n'),
      };
    }),
  });
}

/** `slow` is `test` for a long test: CI runs it, but `npm test` and `npm run check` do not. */
import { test, TestRunner, type TestFunction, type TestOptions } from 'vitest';

type Rest = [TestFunction, number?] | [TestOptions, TestFunction];

export const slow = TestRunner.createTaskCollector(function (
  this: TestOptions,
  name: string,
  ...[first, second]: Rest
) {
  const [options, body] =
    typeof first === 'function'
      ? [second ? { timeout: Number(second) } : {}, first]
      : [first, second];
  test(name, { ...this, ...options, tags: ['slow'] }, body as TestFunction);
});

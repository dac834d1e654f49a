/** A class, or a package that it imports, may have a top-level await. */
import { join } from 'node:path';
import { expect } from 'vitest';
import { slow } from '../helpers/slow.ts';
import { write } from '../reasons/example.ts';
import { classProject, moduleWith } from './project.ts';

const { folder, run } = classProject();

function runWith(name: string, text: string, decision: string) {
  write({
    [join(folder, 'node_modules', name, 'package.json')]: '{ "type": "module" }',
    [join(folder, 'node_modules', name, 'index.js')]: text,
  });
  const body = `setTimeout(() => decisions.push(${decision}), 100);`;
  return run(moduleWith(body, '', `import { value } from '${name}';`));
}

slow('a class waits for its package, and is then judged as usual', async () => {
  const text = 'export const value = await new Promise((resolve) => setTimeout(resolve, 5, 7));';
  const right = await runWith('slow', text, 'value.toFixed()');
  expect(right.code, right.text).toBe(0);
  const wrong = await runWith('slow', text, 'value + host.id');
  expect(wrong.code, wrong.text).toBe(1);
});

slow.each([
  ['never ends', 'new Promise(() => {})'],
  ['no engine', "Promise.reject(new Error('no engine'))"],
])('an await that fails is a mistake in the module: %s', async (words, promise) => {
  const name = words.replace(' ', '-');
  const { code, text } = await runWith(name, `export const value = await ${promise};`, 'value');
  expect(text).toContain(words);
  expect(code).toBe(2);
});

/** Each rule about rooms finds a violation planted for it, and lets its neighbours pass. */
import { expect, test } from 'vitest';
import { checkRooms, maxFiles } from './rooms.ts';
import { read } from './source.ts';

function messages(files: Readonly<Record<string, string>>): string[] {
  const sources = Object.entries(files).map(([path, text]) => read({ path, text }));
  return checkRooms(sources).map(({ message }) => message);
}

test('an import past a door is found, also of a type and between commands', () => {
  expect(
    messages({
      'sim/run/a.ts': "import type { A } from '../engine/world.ts';",
      'sim/run/b.ts': "import { b } from '../engine/index.ts'; import { c } from './deep/c.ts';",
      'sim/cli/run/a.ts': "import { a } from '../list/flags.ts';",
      'test/a.ts': "import { a } from '../sim/engine/world.ts';",
    }),
  ).toEqual([
    'import it from sim/engine/index.ts, not from sim/engine/world.ts',
    'import it from sim/cli/list/index.ts, not from sim/cli/list/flags.ts',
  ]);
});

test('a door that does not list its names is found', () => {
  expect(messages({ 'sim/run/index.ts': "export * from './a.ts';" })).toHaveLength(1);
});

test('a circle through a type and a late import is found; two ways to one file are none', () => {
  const files = {
    'a.ts': "import './b.ts'; import './c.ts';",
    'b.ts': "import type { C } from './c.ts';",
    'c.ts': '',
  };
  expect(messages(files)).toEqual([]);
  expect(messages({ ...files, 'c.ts': "void import('./a.ts');" })).toEqual([
    'a circle of imports: a.ts > b.ts > c.ts > a.ts',
  ]);
});

test('a folder with one file too many is found', () => {
  const folder = (length: number) =>
    Object.fromEntries(Array.from({ length }, (_, i) => [`sim/run/${i}.ts`, '']));
  expect(messages(folder(maxFiles))).toEqual([]);
  expect(messages(folder(maxFiles + 1))).toHaveLength(1);
});

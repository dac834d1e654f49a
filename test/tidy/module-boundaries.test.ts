/** Each rule about modules finds a violation planted for it, and lets its neighbours pass. */
import { expect, test } from 'vitest';
import { checkBoundaries } from './module-boundaries.ts';
import { read } from './source.ts';

function messages(files: Readonly<Record<string, string>>): string[] {
  const sources = Object.entries(files).map(([path, text]) => read({ path, text }));
  return checkBoundaries(sources).map(({ message }) => message);
}

test('a deep import is found, also of a type and between commands', () => {
  expect(
    messages({
      'sim/trace/a.ts': "import type { A } from '../engine/world.ts';",
      'sim/trace/b.ts': "import { b } from '../engine/index.ts'; import { c } from './deep/c.ts';",
      'sim/cli/run/a.ts': "import { a } from '../list/flags.ts';",
      'test/a.ts': "import { a } from '../sim/engine/world.ts';",
    }),
  ).toEqual([
    'import it from sim/engine/index.ts, not from sim/engine/world.ts',
    'import it from sim/cli/list/index.ts, not from sim/cli/list/flags.ts',
  ]);
});

test('reports load programs on demand, except for their types and a few decoders', () => {
  expect(
    messages({
      'sim/report/a.ts': "import { a } from '../programs/cluster/index.ts';",
      'sim/report/b.ts': "import type { B } from '../programs/cluster/index.ts';",
      'sim/load/run/c.ts': "const { c } = await import('../../programs/cluster/index.ts');",
      'sim/pipeline/d.ts': "import { cut } from '../programs/wire/message.ts';",
    }),
  ).toEqual(['load sim/programs/cluster/index.ts with import(), or ask the NodeKind']);
});

test('an entry point that does not list its names is found', () => {
  expect(messages({ 'sim/trace/index.ts': "export * from './a.ts';" })).toHaveLength(1);
});

test('a cycle through a type and a late import is found; two ways to one file are none', () => {
  const files = {
    'a.ts': "import './b.ts'; import './c.ts';",
    'b.ts': "import type { C } from './c.ts';",
    'c.ts': '',
  };
  expect(messages(files)).toEqual([]);
  expect(messages({ ...files, 'c.ts': "void import('./a.ts');" })).toEqual([
    'an import cycle: a.ts > b.ts > c.ts > a.ts',
  ]);
});

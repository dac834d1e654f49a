/** The parsers that we wrote: examples from the Compose documentation's rules, and fuzzing. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parseEnvFile } from '../../sim/programs/compose/file/env-file.ts';
import { substitute } from '../../sim/programs/compose/file/substitute.ts';
import { Findings } from '../../sim/programs/compose/findings.ts';
import { readDockerfile } from '../../sim/programs/compose/image/dockerfile.ts';
import { statementsIn } from '../../sim/programs/compose/image/statements.ts';
import { readCompose } from '../../sim/programs/compose/index.ts';
import {
  isSecretName,
  maskSecrets,
  passwordsIn,
  secretsAmong,
} from '../../sim/support/io/index.ts';
import { problemsOf, project, useProjects } from './project.ts';
import { slow } from '../helpers/slow.ts';

useProjects();

const variables: Record<string, string> = { SET: 'v', EMPTY: '' };
const fails = (...why: unknown[]) => expect.unreachable(why.join());
const expand = (text: string) =>
  substitute(text, { lookUp: (name) => variables[name], problem: fails });
const textOf = (pieces: string) =>
  fc.string({ unit: fc.constantFrom(...pieces.split('|')), maxLength: 14 });
const seeded = { seed: 1, numRuns: 300 };

test.each([
  ['$SET ${SET}x $NONE.', 'v vx .'],
  ['${EMPTY:-d} ${EMPTY-d} ${NONE-d}', 'd  d'],
  ['${EMPTY:+r} ${EMPTY+r} ${NONE+r}', ' r '],
  ['${NONE:-${EMPTY:-${SET}}}}', 'v}'],
  ['${SET:?${NONE:?unused}} ${EMPTY?}', 'v '],
  ['$$SET $${SET} 5$ $1', '$SET ${SET} 5$ $1'],
])('%s becomes %j', (text, result) => expect(expand(text)).toBe(result));

test.each([
  ['A=b#c', 'b#c'],
  ['A = b c # comment', 'b c'],
  ['A: b', 'b'],
  ['A="b # c" # comment', 'b # c'],
  ["A='$SET\\n'", '$SET\\n'],
  ['A="$SET\\n\\$SET \\"q\\""', 'v\n$SET "q"'],
  ["A='it\\'s'", "it's"],
  ['A="two\n# lines"', 'two\n# lines'],
  ['B=1\nexport A=$B${SET}', '1v'],
  ['A', undefined],
])('the env file %j', (text, value) =>
  expect(parseEnvFile(text, variables, fails)['A']).toBe(value),
);

test('any value survives escaping, in a Compose file and in an env file', () => {
  const survives = (value: string) => {
    expect(expand(value.replaceAll('$', '$$$$'))).toBe(value);
    const text = `A="${value.replaceAll(/["$\\]/g, '\\$&')}"\nB=1`;
    expect(parseEnvFile(text, {}, fails)).toEqual({ A: value, B: '1' });
  };
  fc.assert(fc.property(textOf(`$|{|}|SET|:-|"|'|\\|n|\n|#| |=`), survives), seeded);
});

test('any env file and Dockerfile is read, or has problems on lines that exist', () => {
  const pieces = `A|=|$|{|}|:?|"|'|\\|\n|#| |FROM a\n|ENV |ARG |COPY |--from=|CMD |[|]|<<E`;
  const isRead = (text: string) => {
    const found = new Findings();
    parseEnvFile(text, {}, (line, why) => found.problem(`f:${line}`, why));
    readDockerfile(text, { file: 'f', context: '/', target: undefined, args: {} }, found);
    const lines = [...found.problems].map((problem) => Number(problem.split(':')[1]));
    expect(Math.max(0, ...lines)).toBeLessThanOrEqual(text.split('\n').length);
  };
  fc.assert(fc.property(textOf(pieces), isRead), seeded);
});

test('SQL is split at the semicolons outside of texts, comments and parentheses', () => {
  const parts = ["'a;''b'", '"c;"', "E'\\';'", '$$;$$', '$f$ $$; $f$', '(a; b)', 'x$y', '1'];
  const statement = fc
    .array(fc.constantFrom(...parts), { minLength: 1 })
    .map((all) => all.join(' '));
  const isSplit = (all: string[]) => {
    expect(statementsIn(all.join("; -- it's;\n/* ; */"))).toEqual(
      all.map((sql, index) => ({ sql, line: index + 1 })),
    );
  };
  fc.assert(fc.property(fc.array(statement), isSplit), seeded);
});

slow('any value at any key of a service gives programs or problems with a line', () => {
  const keys = `image build command entrypoint environment env_file depends_on healthcheck deploy
    ports volumes networks extends links configs profiles working_dir __proto__`.split(/\s+/);
  const words = ['', '.', 'a', 'redis', 'postgres', 'node x', '1:2', '${', '"', 'constructor'];
  const { value } = fc.letrec((tie) => ({
    value: fc.oneof(
      { maxDepth: 2 },
      fc.constantFrom(null, 1, true, ...words),
      fc.array(tie('value'), { maxLength: 2 }),
      fc.dictionary(fc.constantFrom('a', 'path', 'test', 'context', 'service'), tie('value')),
    ),
  }));
  const service = fc.dictionary(fc.constantFrom(...keys), value, { maxKeys: 3 });
  const isRead = (more: object) => {
    const text = JSON.stringify({ services: { a: { build: '.', ...more } } });
    const folder = project({ 'compose.yaml': text, Dockerfile: 'FROM node\nCOPY . .' });
    for (const problem of problemsOf(() => readCompose('compose.yaml', folder))) {
      expect(problem).toMatch(/^[\w.]+:\d+: /);
    }
  };
  fc.assert(fc.property(service, isRead), { seed: 1, numRuns: 100 });
});

test('secrets are masked, also when they are escaped or cut off; ordinary values are not', () => {
  const env = {
    PORT: '3000',
    HOST: 'database',
    MODE: 'production',
    PASS: 'a"b c',
    X: 'sk_live_123',
  };
  const secrets = secretsAmong(Object.entries(env), ['database']);
  expect(maskSecrets(JSON.stringify(env), secrets)).toBe(
    '{"PORT":"3000","HOST":"database","MODE":"production","PASS":"***","X":"***"}',
  );
  expect(maskSecrets('key sk_li… at redis://:p@ss@cache:6379/0', secrets)).toBe(
    'key ***… at redis://:***@cache:6379/0',
  );
});

test.each(['PASSCODE', 'AUTH_HEADER', 'SECRETSTRING', 'AUTHCODE'])('%s names a secret', (name) => {
  expect(isSecretName(name)).toBe(true);
});

test('a password that equals the user name is masked only in its URL', () => {
  const secrets = passwordsIn('postgres://shop:shop@db/shop redis://shop:hunter2@cache');
  expect(maskSecrets('shop.test.ts: postgres://shop:shop@db/shop hunter2', secrets)).toBe(
    'shop.test.ts: postgres://shop:***@db/shop ***',
  );
});

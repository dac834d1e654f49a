/** Further rows: `strict` at every entry point. The number of a release is read as `true`. */
import * as fc from 'fast-check';
import { plugin, reportingTo } from 'schism/property';
import { expect, test } from 'vitest';
import { withoutStrictValue } from '../../../sim/cli/strict-flag.ts';
import { cli, temporaryFolder } from '../../cli/harness.ts';
import { slow } from '../../helpers/slow.ts';
import { thin } from '../../property/thin.ts';
import { writing } from './corrected-programs.ts';
import { subjectsIn } from './corrected-subjects.ts';
import { columns, resultOf } from './entry-points.ts';
import { called, lastJson } from './results.ts';

const root = temporaryFolder();
const subjects = subjectsIn(root);
const tagged = subjects.hiding('host.id', "Symbol('tag')");
const refused = subjects.programs(writing('INCRBY a many'));

for (const [name, { takes }] of columns) {
  const subject = [tagged, refused].find(({ kind }) => takes.includes(kind));
  if (subject === undefined) continue;
  slow(`${name} reads a release as true`, async () => {
    const { outcome, text } = await resultOf(name, subject, { strict: '0.14.0' });
    expect(outcome, text).toBe('inconclusive');
    expect(text).toMatch(/toJSON|INCRBY/);
  });
}

slow.each([
  [false, false, 'passed'],
  [true, false, 'inconclusive'],
  ['0.8.0', false, 'inconclusive'],
  [undefined, '0.14.0', 'inconclusive'],
])(
  'the plugin and the reporter with %s, and an arbitrary with %s: %s',
  async (strict, own, outcome) => {
    const property = thin(own);
    const given = strict === undefined ? {} : { strict };
    const judges = [{ plugins: [plugin(given)] }, { reporter: reportingTo(root, given) }];
    for (const judge of judges) {
      const result = await called(() => fc.assert(property, { seed: 1, numRuns: 8, ...judge }));
      expect(result.outcome, result.text).toBe(outcome);
    }
  },
);

slow('strict changes no run (seed 1)', async () => {
  const events: number[] = [];
  for (const flags of [[], ['--strict'], ['--strict', '0.14.0']]) {
    const { out } = await cli(['search', ...flags, refused.file, '-s1', '-n4', '-j1', '--json']);
    events.push(lastJson(out).events);
  }
  expect(events[0]).toBeGreaterThan(0);
  expect(new Set(events).size).toBe(1);
});

test.each([
  ['--strict a.yaml', '--strict a.yaml'],
  ['--strict 1.2.3.yaml', '--strict 1.2.3.yaml'],
  ['--strict 0.14.0 a.yaml', '--strict a.yaml'],
  ['--strict=0.8.0 a.yaml', '--strict a.yaml'],
  ['--seed 0.14.0 --strict', '--seed 0.14.0 --strict'],
  ['--strict -- --strict=0.14.0', '--strict -- --strict=0.14.0'],
])('%s is read as %s', (given, read) => {
  expect(withoutStrictValue(given.split(' ')).join(' ')).toBe(read);
});

test('a function refuses another word', () => {
  expect(() => plugin({ strict: 'very' })).toThrow('strict: expected true or false');
});

/** What the audit finds in the text of a rule. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { codeOf } from '../../sim/rules/code.ts';

test.each([
  ['(n) => (most = n.length) > 0', 'let most = 0;', ['most']],
  ['(n) => note(n)', 'const last = {};\nfunction note(n) {\n  last[n.id] ??= 1;\n}', ['last']],
  ['(n) => seen.add(n.id)', '', ['seen']],
  ['(n) => seen.add(n.id)', undefined, []],
  ['(n) => { const seen = new Set(); seen.add(n); }', 'const seen = [];', []],
  ['(n) => n.reduce((all, one) => all.add(one))', '', []],
  ['(n) => cache.set(n, 1)', 'const cache = new WeakMap();', []],
  ['(n) => most >= n.length || most === 0', 'let most = 3;', []],
])('the outer variables that %s changes in %j', (rule, module, variables) => {
  expect(codeOf(rule, module).variables).toEqual(variables);
});

test('only fields count in a comparison', () => {
  const rule = "({ role }, n, i) => role === 'a' && i > 1 && typeof n.term === 'number'";
  expect(codeOf(rule).comparisons).toEqual([{ field: 'role', literal: 'a' }]);
});

test('any text can be read', () => {
  const unit = fc.constantFrom('\nconst a', '.add(', '===', '/*', ...'a$1.=[]({}\'"\\ '.split(''));
  const text = fc.string({ unit, maxLength: 40, size: 'max' });
  const property = fc.property(text, text, (rule, module) => {
    expect(() => codeOf(rule, module)).not.toThrow();
  });
  fc.assert(property, { seed: 1 });
});

test.each([
  ['few(n, most) { return n.length <= (most || 3); }', true],
  ['([a, b], most) => a.term <= (most ??= 3)', true],
  ['function (n, most) { if (most === undefined) most = 3; return few(n, most); }', true],
  ["(n, most) => few(n, typeof most === 'undefined' ? 3 : most)", true],
  ['(n, most) => few(n, most ? most : 3)', true],
  ['(n, time) => (time ?? {}).nowMs > 0', false],
  ['(n, time) => isLate(time ?? {})', false],
  ['(n, time) => !time || time === undefined || imported(time)', false],
  ['(n, time) => imported(n[0].time ?? 0, time)', false],
])('%s has a default of its own: %s', (rule, expected) => {
  const helper = 'const isLate = (time) => time.sinceFaultMs > 9;';
  expect(codeOf(rule, helper).hasOwnDefault).toBe(expected);
});

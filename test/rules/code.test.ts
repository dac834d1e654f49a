/** What the audit finds in the text of a rule. */
import { runInThisContext } from 'node:vm';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { codeOf } from '../../sim/rules/code.ts';
import { withOwnDefaults } from '../../sim/rules/time.ts';
import { declarationsIn } from '../../sim/support/syntax/index.ts';

const ruleOf = (text: string) => runInThisContext(`(${text})`) as (...all: unknown[]) => unknown;
const read = (rule: string, module = '') => codeOf(ruleOf(rule), declarationsIn(module));

test.each([
  ['(n) => (most = n.length) > 0', 'let most = 0;', ['most']],
  ['(n) => note(n)', 'const last = {};\nfunction note(n) {\n  last[n.id] ??= 1;\n}', ['last']],
  ['(n) => seen.add(n.id)', '', ['seen']],
  ['(n) => { const seen = new Set(); seen.add(n); }', 'const seen = [];', []],
  ['(n) => n.reduce((all, one) => all.add(one))', '', []],
  ['(n) => most >= n.length || `most=${most}` // most++\n', 'let most = 3;', []],
])('the outer variables that %s changes in %j', (rule, module, variables) => {
  expect(read(rule, module).changes).toEqual(variables);
});

test('only fields count in a comparison', () => {
  const rule = "({ role }, n, i) => role === 'a' && i > 1 && typeof n.term === 'number'";
  expect(read(rule).comparisons).toEqual([{ field: 'role', literal: 'a' }]);
});

test('any text can be read', () => {
  const unit = fc.constantFrom('\nconst a', '.add(', '===', '/*', ...'a$1.=[]({}\'"\\ '.split(''));
  const text = fc.string({ unit, maxLength: 40, size: 'max' });
  const property = fc.property(text, (module) => {
    expect(() => read('() => a', module)).not.toThrow();
  });
  fc.assert(property, { seed: 1 });
});

const DEFAULT = 3;
const NOW = 7;

test.each([
  ['{ few(n, most) { return most || 3; } }.few', DEFAULT],
  ['([a, b], most) => (most ??= 3)', DEFAULT],
  ['function (n, most) { if (most === undefined) most = 3; return most; }', DEFAULT],
  ["(n, most) => (typeof most === 'undefined' ? 3 : most)", DEFAULT],
  ['(n, most) => (void 0 === most ? 3 : most)', DEFAULT],
  ['(n, most) => (most ? most : 3)', DEFAULT],
  ['(n = [], most = 3) => most', DEFAULT],
  ['(n, most = 3) => n.nowMs ?? +most', DEFAULT],
  ['((n, most = 3) => most).bind(null)', DEFAULT],
  ['(n, ...rest) => rest[0] ?? 3', DEFAULT],
  ['(n, options = { most: 3 }) => ({ most: 1, ...options }).most', DEFAULT],
  ['(n, { nowMs = 0 } = {}) => nowMs', NOW],
  ['(n, { most = 3, nowMs = 0 } = {}) => nowMs + most', NOW + DEFAULT],
  ['(n, o = { most: 3, nowMs: 0 }) => o.nowMs + o.most', NOW + DEFAULT],
  ['(n, { most, nowMs } = { most: 3, nowMs: 0 }) => nowMs + most', NOW + DEFAULT],
  ['(n, o = Object.freeze({ nowMs: 0 })) => o.nowMs', NOW],
  ['(n, o = Object.freeze({ most: 3, nowMs: 0 })) => o.nowMs + o.most', DEFAULT],
  ['((n, o = { most: 3, nowMs: 0 }) => o.nowMs + o.most).bind(null)', DEFAULT],
  ['(n, ...rest) => ((o = { most: 3, nowMs: 0 }) => o.nowMs + o.most)(...rest)', DEFAULT],
  ['(n, { nowMs, ...rest } = Object.freeze({ most: 3, nowMs: 0 })) => nowMs + rest.most', DEFAULT],
  ['((n, { nowMs = 0 } = {}) => nowMs).bind(null)', NOW],
  ['(n, time = {}) => ({ nowMs: 0, ...time }).nowMs', NOW],
  ['(n, time) => (time ?? {}).nowMs', NOW],
  ['(n, ...rest) => rest[0].nowMs', NOW],
  ['(...all) => all[1].nowMs', NOW],
  ['function (n) { return arguments[1].nowMs; }', NOW],
  ['(n, time) => !time || Object.values(time)[0]', NOW],
])('%s gives %s', (text, expected) => {
  const rule = withOwnDefaults(ruleOf(text), read(text));
  expect(rule([] as never, { nowMs: NOW, sinceFaultMs: 0 })).toBe(expected);
});

test.each([
  '(n, isVerbose = false) => n[0].push(isVerbose)',
  '(n, time) => n[0].push(time ? time.nowMs : 0)',
  '(n, { nowMs = 0 } = {}) => n[0].push(nowMs)',
  '(n, { isVerbose = false } = {}) => n[0].push(isVerbose)',
  '(n, options = { isVerbose: false }) => n[0].push({ ...options }.isVerbose)',
  '(n, { isVerbose } = Object.freeze({ isVerbose: false })) => n[0].push(isVerbose)',
  '(n, options = Object.freeze({ isVerbose: false })) => n[0].push(options.isVerbose)',
])('%s is called once', (text) => {
  const got: unknown[] = [];
  withOwnDefaults(ruleOf(text), read(text))([got] as never, { nowMs: NOW, sinceFaultMs: 0 });
  expect(got).toEqual([text.includes('nowMs') && NOW]);
});

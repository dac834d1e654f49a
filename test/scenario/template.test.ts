/** The placeholders of a program's `start`. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { fillArguments, fillText, templateProblem } from '../../sim/scenario/template.ts';

const member = { host: 'b', hosts: ['a', 'b', 'c'], addressOf: (host: string) => `ip-${host}` };

test.each([
  ['{{host}} {{ address }} {{index}} {{index0}} {{count}}', 'b ip-b 2 1 3'],
  ['{{#hosts ","}}{{host}}=http://{{host}}{{/hosts}}', 'a=http://a,b=http://b,c=http://c'],
  ['x\n{{#peers}}\nserver.{{index}}={{host}}\n{{/peers}}\ny', 'x\nserver.1=a\nserver.3=c\ny'],
  ['{"id":{{index}}}', '{"id":2}'],
  ['{{{#peers ", "}}"{{host}}"{{/peers}}}', '{"a", "c"}'],
  ['{{#first}}new{{/first}}{{#rest}}{{first_host}} {{first_address}}{{/rest}}', 'a ip-a'],
  ['\\{{ GetPrivateIP }} ${HOME}', '{{ GetPrivateIP }} ${HOME}'],
])('%j becomes %j', (template, text) => {
  expect(fillText(template, member)).toBe(text);
});

test.each([
  ['{{#peers}}--join {{host}}{{/peers}}', ['--join', 'a', '--join', 'c']],
  ['{{#peers " "}}{{host}}{{/peers}}', ['a c']],
  ['{{#first}}--bootstrap{{/first}}', []],
  ['name {{host}}', ['name b']],
  ['', ['']],
])('the argument %j becomes %j', (template, words) => {
  expect(fillArguments([template], member)).toEqual(words);
});

test.each([
  ['{{peers}}', 'is a block'],
  ['{{#peer}}{{/peer}}', 'did you mean peers?'],
  ['{{#hosts ,}}{{/hosts}}', 'expected {{#hosts}} or {{#hosts ","}}'],
  ['{{#hosts}}', 'add {{/hosts}}'],
  ['{{#hosts}}{{/peers}}', 'expected {{/hosts}}'],
  ['{{/hosts}}', 'ends no block'],
  ['{{host}', 'lacks its "}}"'],
  ['{{constructor}}', 'unknown placeholder'],
  ['{{#hosts}}'.repeat(3), 'inside 2 other blocks'],
])('%j is refused', (template, problem) => {
  expect(templateProblem(template)).toContain(problem);
});

test('any text is either refused or filled', () => {
  const piece = fc.constantFrom('{', '}', '\n', '"', '#', '{{host}}', '{{#peers}}', '{{/peers}}');
  const property = fc.property(fc.string({ unit: piece }), (template) => {
    return templateProblem(template) !== null || !/host|peers/.test(fillText(template, member));
  });
  expect(fc.check(property, { seed: 1, numRuns: 500 }).counterexample).toBeNull();
});

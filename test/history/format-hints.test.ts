/** Histories as editors and spreadsheets leave them are read, or refused with the cause. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { readHistory } from '../../sim/history/formats/index.ts';

const line = (type: string, value: string) =>
  JSON.stringify({ process: 0, type, f: 'write', value });
const first = line('invoke', 'a');

test('trailing commas change nothing, and commas in strings stay', () => {
  const same = fc.property(
    fc.string({ unit: fc.constantFrom(',', '}', ']', '"', '\\') }),
    (value) => {
      const lines = [line('invoke', value), line('ok', value)];
      const read = readHistory(lines.map((one) => one.replace(/}$/, ', },')).join('\n'));
      expect(read).toEqual({ ...readHistory(lines.join('\n')), problems: [] });
    },
  );
  fc.assert(same, { seed: 1 });
});

test.each([
  ['{“process”:0}', 'smart quote'],
  ['[{“process”: 0}]', 'smart quote'],
  ['', 'empty'],
  [`// mine\n${first}`, 'comment'],
  [`\`\`\`json\n${first}`, 'Markdown'],
  ['0;:invoke;:write;1', 'CSV'],
  [`"${first.replaceAll('"', '""')}"`, 'CSV'],
  [`${first}\n{"process":0,"type":“ok”}`, 'smart quote'],
  [`${first}\n{"process":NaN}`, 'no NaN'],
  ['{:process 0 :type :invoke :f :write :value “a”}', 'smart quote'],
])('%j is refused for its cause', (text, cause) => {
  expect(readHistory(text).problems[0]?.message).toContain(cause);
});

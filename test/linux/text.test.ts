/** Paths as strings. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { decodeText, encodeText } from '../../sim/programs/linux/text.ts';

test('any bytes come back, and a name does not depend on the rest of its path (seed 1)', () => {
  const pieces = fc.constantFrom('61', '2f', 'c3', 'a9', 'ff', 'efbfbd', 'f48fba80', 'eda080');
  const names = fc.array(pieces).map((all) => Buffer.from(all.join(''), 'hex'));
  const property = fc.property(names, names, (folder, name) => {
    const path = Buffer.concat([folder, Buffer.from('/'), name]);
    expect(decodeText(path)).toBe(`${decodeText(folder)}/${decodeText(name)}`);
    expect(encodeText(decodeText(path))).toEqual(path);
  });
  fc.assert(property, { seed: 1 });
});

/** The decoder never takes a part of an instruction, or data, for an instruction. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { instructionsOf } from '../../sim/programs/linux/interruptions/decode.ts';

const START = 4096;

test.each([
  ['a lock prefix in a constant', 'b8f00fb10f c3', ['Mov', 'Ret']],
  ['bytes that are jumped over', 'eb04 f00fb10f c3', ['Jmp', 'Ret']],
  ['a jump past a prefix', '7401 f00fb10f c3', []],
  ['a function that reads its own bytes', '8b0500000000 f00fb10f c3', []],
  ['the cases of a switch', 'ffe0 f00fb10f c3', ['Jmp', 'Cmpxchg', 'Ret']],
])('%s', (_, hex, expected) => {
  const all = instructionsOf(Buffer.from(hex.replaceAll(' ', ''), 'hex'), START);
  expect(all.map(({ mnemonic }) => mnemonic)).toEqual(expected);
});

test('any bytes give instructions that lie within them and do not overlap (seed 1)', () => {
  let decoded = 0;
  const property = fc.property(fc.uint8Array({ maxLength: 24 }), (code) => {
    const all = instructionsOf(code, START);
    decoded += all.length;
    return all.every(
      ({ address, length }, i) => address + length <= (all[i + 1]?.address ?? START + code.length),
    );
  });
  fc.assert(property, { seed: 1, numRuns: 2000 });
  expect(decoded).toBeGreaterThan(500);
});

/** The journal of the stand-ins, after damage that a power cut can do. */
import { readFileSync, writeFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Journal } from '../../../sim/programs/stand-ins/durable.ts';
import { temporaryFolder } from '../../cli/harness.ts';
import { needs } from '../../helpers/needs.ts';

const path = `${temporaryFolder()}/journal`;

function reopen(...added: string[]): string[] {
  const restored: string[] = [];
  const journal = new Journal(path, (record) => restored.push(record.toString()));
  for (const record of added) journal.append(Buffer.from(record));
  journal.close();
  return restored;
}

test('a journal keeps the records before a hole or a torn end, and those added later', () => {
  needs('fsync of a folder', process.platform !== 'win32');
  const records = fc.array(fc.string({ minLength: 1 }), { minLength: 1, maxLength: 4 });
  const property = fc.property(records, fc.nat(), fc.boolean(), (written, place, isHole) => {
    writeFileSync(path, '');
    reopen(...written);
    const bytes = readFileSync(path);
    const at = place % bytes.length;
    const firstDamaged = isHole ? bytes.findIndex((byte, i) => i >= at && byte !== 0) : at;
    writeFileSync(path, isHole ? bytes.fill(0, at, firstDamaged + 1) : bytes.subarray(0, at));
    let end = 0;
    const intact = written.filter((record) => (end += 8 + record.length) <= firstDamaged);
    expect(reopen('next')).toEqual(intact);
    expect(reopen()).toEqual([...intact, 'next']);
  });
  fc.assert(property, { seed: 1, numRuns: 20 });
});

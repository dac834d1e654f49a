/** Files that are not valid modules are rejected with the reason. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { joined, sized, type Code } from '../../sim/compiled/binary/encoding.ts';
import { HEADER, InvalidModuleError } from '../../sim/compiled/binary/index.ts';
import { compile } from '../../sim/compiled/compile.ts';
import { cli, temporaryFolder } from '../cli/harness.ts';
import { probe, scenarioFile } from './modules.ts';
import { slow } from '../helpers/slow.ts';

const folder = temporaryFolder();
const good = readFileSync(probe.protocol);

const section = (id: number, ...items: Code[]) =>
  joined([[id], sized(joined([[items.length], ...items]))]);

/** A module with the required exports: `version` is the code of the first. */
function tiny(version: number[], memory = [0, 1], names = 'version declare start receive') {
  const i32 = 0x7f;
  const types = [
    [0, 1, i32],
    [0, 0],
    [2, i32, i32, 0],
    [3, i32, i32, i32, 0],
  ];
  const exported = (name: string, i: number) => [...sized(Buffer.from(`schism_${name}`)), 0, i];
  return joined([
    HEADER,
    section(1, ...types.map((type) => [0x60, ...type])),
    section(3, [0], [1], [2], [3]),
    section(5, memory),
    section(7, ...names.split(' ').map(exported)),
    section(10, ...[version, [], [], []].map((code) => sized([0, ...code, 0x0b]))),
  ]);
}

const edited = (from: string, to: string) =>
  Buffer.from(good.toString('latin1').replace(from, to), 'latin1');
const one = [0x41, 1];

test.each([
  ['it is not a WebAssembly file', Buffer.from('')],
  ['it is damaged (unexpected end of file)', good.subarray(0, 1000)],
  ['it is damaged (it is not valid)', tiny([0x20, 0])],
  ['perhaps a component', edited('asm\x01', 'asm\x0d')],
  ['version 2 of the interface, and this is version 1', tiny([0x41, 2])],
  ['does not export schism_start, schism_receive', tiny(one, [0, 1], 'version declare')],
  ['schism_start is (i32 i32 i32 ->)', tiny(one, [0, 1], 'version declare receive start')],
  ['schism_version failed: it does not return', tiny([0x03, 0x40, 0x0c, 0, 0x0b, ...one])],
  ['it uses threads', tiny(one, [3, 1, 1])],
  ['build it for one thread', tiny([...one, 0xfe, 0x10, 2, 0])],
  ['it uses relaxed SIMD', tiny([0xfd, 0x80, 0x02])],
  ['without exception handling', tiny([0x06, 0x40, 0x0b, ...one])],
  ['larger than the limit of 64 MB', tiny(one, [0, 0x81, 0x08])],
  ['imports schism.observa, which does not exist', edited('observe', 'observa')],
  ['schism_declare is not JSON', tiny(one)],
  ['messages: 0: expected one word', edited('Number', '<b> #1')],
])('a file is refused, and nothing written: %s', async (reason, bytes) => {
  const protocol = join(folder, 'bad.wasm');
  writeFileSync(protocol, bytes);
  const file = scenarioFile(folder, { ...probe, protocol });
  const result = await cli([file, '-o', `${dirname(file)}/`]);
  expect(result).toEqual({ code: 2, out: '', err: expect.stringContaining(reason) });
  expect(readdirSync(dirname(file))).toEqual(['core.yaml']);
});

slow('a file with any bytes changed is compiled or refused', () => {
  const changes = fc.array(fc.tuple(fc.nat(good.length - 1), fc.nat(255)), { maxLength: 3 });
  const property = fc.property(changes, (all) => {
    const bytes = new Uint8Array(good);
    for (const [at, byte] of all) bytes[at] = byte;
    try {
      return compile(bytes).module instanceof WebAssembly.Module;
    } catch (error) {
      return error instanceof InvalidModuleError;
    }
  });
  fc.assert(property, { seed: 1, numRuns: 200 });
});

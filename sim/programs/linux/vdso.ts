/** The smallest shared object that C libraries and Go accept as the vDSO. */
import { HIGH, ints, PAGE, words } from './abi.ts';
import { VDSO } from './address-space.ts';

/** Offsets in the image. */
const [HEADERS, DYNAMIC, HASH, VERSIONS, SYMBOLS, NAMES] = [64, 256, 384, 448, 512, 1024];
const [SYMBOL_SIZE, NAME_SIZE, DYNAMIC_SIZE] = [24, 32, 112];
const DT = { HASH: 4, STRTAB: 5, SYMTAB: 6, STRSZ: 10, SYMENT: 11, VERDEF: 0x6fff_fffc };
const [READABLE_CODE, READABLE_DYNAMIC] = [1 + 5 * HIGH, 2 + 4 * HIGH];
const GLOBAL_FUNCTION_IN_SECTION_1 = 0x1_0012;

/** `clocks`: the addresses of the stepper's functions, to which the symbols point. */
export function vdsoImage(clocks: readonly number[]): Buffer {
  const image = Buffer.alloc(PAGE);
  image.write('\x7fELF\x02\x01\x01', 'latin1');
  // Type, processor, version, and the place, size and number of the headers.
  const fields = { 16: 3, 18: 62, 20: 1, 32: HEADERS, 52: 64, 54: 56, 56: 2 };
  for (const [offset, value] of Object.entries(fields)) image.writeUInt16LE(value, Number(offset));
  const load = [READABLE_CODE, 0, 0, 0, PAGE, PAGE, PAGE];
  const dynamic = [READABLE_DYNAMIC, DYNAMIC, DYNAMIC, DYNAMIC, DYNAMIC_SIZE, DYNAMIC_SIZE, 8];
  image.set(words(...load, ...dynamic), HEADERS);
  const tables = [DT.HASH, HASH, DT.STRTAB, NAMES, DT.SYMTAB, SYMBOLS, DT.VERDEF, VERSIONS];
  image.set(words(...tables, DT.STRSZ, 4 * NAME_SIZE, DT.SYMENT, SYMBOL_SIZE), DYNAMIC);
  // One bucket, whose chain has all symbols.
  image.set(ints(1, 4, 1, 0, 2, 3, 0), HASH);
  // Go reads the first version without checking that there is one.
  image.set(ints(0x1_0001), VERSIONS);
  ['clock_gettime', 'gettimeofday', 'time'].forEach((name, i) => {
    const [symbol, nameAt] = [SYMBOLS + SYMBOL_SIZE * (i + 1), NAME_SIZE * (i + 1)];
    image.set(ints(nameAt, GLOBAL_FUNCTION_IN_SECTION_1), symbol);
    image.set(words((clocks[i] as number) - VDSO), symbol + 8);
    image.write(`__vdso_${name}`, NAMES + nameAt);
  });
  return image;
}

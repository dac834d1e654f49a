/** Reads, checks and instruments WebAssembly files. */
export { InvalidModuleError } from './encoding.ts';
export { END, MARKS, MOST_BYTES, PAGE, STEPS } from './instrument.ts';
export { globalExport, instrument, MEMORY_EXPORT } from './instrument.ts';
export { functionNames, HEADER, outlineOf, type Outline } from './outline.ts';

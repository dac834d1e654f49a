/** Runs protocols written in C, Rust or Go and compiled to WebAssembly. */
export { coreEntry, isCore } from './entry.ts';
export { loadCore } from './file.ts';

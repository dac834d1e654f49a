/** Cores in C, Rust or Go, compiled to WebAssembly, as protocols. */
export { coreEntry, isCore } from './entry.ts';
export { loadCore } from './file.ts';

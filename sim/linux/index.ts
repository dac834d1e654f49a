/** Runs unmodified Linux executables as nodes, on a model of the kernel. */
export { linuxExecutable } from './executable.ts';
export { hostDifferences } from './host-facts.ts';
export type { Missing } from './machine.ts';
export { isForLinux } from './recognize.ts';
export { USUAL_PATH } from './variables.ts';

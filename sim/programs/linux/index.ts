/** Runs unmodified Linux executables as nodes, on a model of the kernel. */
export { linuxExecutable, outputOf } from './executable.ts';
export { derivedFiles } from './files/host.ts';
export { hostDifferences } from './host-facts.ts';
export type { Missing } from './machine.ts';
export { installedCommand, isForLinux } from './recognize.ts';
export { realCommand, USUAL_PATH } from './variables.ts';
export { isWithin, projectOf, withOwnCode, withoutProject } from './files/places.ts';
export { coreOf, isOnLinux, stacksOf } from './inside.ts';
export { sourceLineOf } from './interruptions/source-lines.ts';
export { requirePlatform } from './problems.ts';

/** Compiles the files of a project to code that the realm can evaluate. */
export { codeNow, codeOf } from './code.ts';
export { abandonBuild } from './build.ts';
export { cwdIn, type Command } from './command.ts';

/** Reads what a project already says about itself: Compose files, Dockerfiles and start scripts. */
export type { Step } from './command/state.ts';
export { readDotenv } from './file/env-file.ts';
export { findComposeFile } from './file/project.ts';
export { ComposeError } from './findings.ts';
export { readCompose } from './read.ts';
export { stepsIn, fillPrograms, resolvePrograms, type Resolved } from './resolve.ts';
export { readStartCommand } from './start-command.ts';

/** What every command has: streams, colours, files, exit codes. Loads no engine. */
export { annotate } from './annotations.ts';
export { attempts } from './attempts.ts';
export { quoted } from './call.ts';
export { ExitCode, RunError, UsageError, type UserProblem } from './exit.ts';
export {
  codeOf,
  decodeText,
  isFile,
  isFolder,
  makeFolder,
  peek,
  readBytes,
  writingProblem,
} from './files.ts';
export { Interruption } from './interruption.ts';
export type { Io } from './io.ts';
export { jobsOption, noteDeath } from './jobs.ts';
export { LiveLine } from './live-line.ts';
export { discard, keep, openOutput, TextOutput, writeBytes, writeWhole } from './output-file.ts';
export type { Output } from './output-file.ts';
export { processIo } from './process-io.ts';
export { chooseSeed, parseSeed } from './seed.ts';
export { sessionOf, silentSession, type GlobalOptions, type Session } from './session.ts';
export { number, table } from './table.ts';
export { isInOurs, ModuleMistake, thrownText } from './thrown.ts';
export { wrapper } from './wrap.ts';

/** Shared by all commands: streams, colours, files and exit codes. Does not load the engine. */
export {
  attempts,
  chooseSeed,
  codeOf,
  parseSeed,
  decodeText,
  discard,
  ExitCode,
  filesOf,
  isFile,
  isFolder,
  keep,
  makeFolder,
  number,
  openOutput,
  ownFormatOf,
  peek,
  quoted,
  readBytes,
  RunError,
  StartEndedError,
  table,
  TextOutput,
  UsageError,
  VERDICT_CODES,
  writeBytes,
  writeWhole,
  writingProblem,
} from '../../support/io/index.ts';
export type { Output, UserProblem } from '../../support/io/index.ts';
export { annotate } from './annotations.ts';
export { helpAfterOptions } from './help.ts';
export { Interruption } from './interruption.ts';
export type { Io } from './io.ts';
export { collect, noteDeath } from './jobs.ts';
export { LiveLine, perSecond, runProgressText } from './live-line.ts';
export { processIo } from './process-io.ts';
export { sessionOf, type GlobalOptions, type Session } from './session.ts';
export { testFlag, type TestFlags } from './test-flags.ts';
export { UserModuleError } from './thrown.ts';
export { headText, wrapper } from './wrap.ts';
export { allowOutsideOption, verboseOption, type TrustOptions } from './session.ts';
export { answerGuesses, hintForWord } from './guesses.ts';
export { folding } from './folding.ts';

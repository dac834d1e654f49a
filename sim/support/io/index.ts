/** Files, errors and text layout that commands and library calls share. Loads no engine. */
export { Activity, during, expectBlocking, onActivity } from './activity.ts';
export { attempts } from './attempts.ts';
export { ExitCode, RunError, UsageError, VERDICT_CODES, type UserProblem } from './exit.ts';
export {
  codeOf,
  decodeText,
  fileBytes,
  filesOf,
  isFile,
  isSameFile,
  isFolder,
  makeFolder,
  peek,
  readBytes,
  readOpen,
  withFileBytes,
  writingProblem,
} from './files.ts';
export { cachedPath, compiledC, NativeError, shortHash } from './native.ts';
export { ignoreInGit, markDisposable } from './git-ignore.ts';
export { ownFormatOf, sealed, whyInTheWay, type Format } from './own-files.ts';
export {
  checkReplaceable,
  discard,
  keep,
  openOutput,
  inPieces,
  TextOutput,
  writeBytes,
  tryToWrite,
  writeWhole,
} from './output-file.ts';
export type { Output } from './output-file.ts';
export { ProgressDisplay, withProgress } from './progress.ts';
export { nextTurn, realMs, realMsAt, signalsDelivered } from './real-time.ts';
export { chooseSeed, freshSeed, parseSeed } from './seed.ts';
export { StartEndedError, StartGuard, withStartLimit, type StartEnding } from './start-limit.ts';
export { plainStyle, quoted, type Paint, type Style } from './style.ts';
export { number, table } from './table.ts';
export { printPass, printProgress } from './test-output.ts';
export { printedMessage, reportError, testStyle } from './thrown-report.ts';
export { noteText, widthOf, wrapped } from './wrap.ts';
export {
  maskSecrets,
  maskedValue,
  mayHaveSecrets,
  passwordsIn,
  rememberSecrets,
  rememberSecretsInTest,
  declareSecrets,
} from './secrets.ts';
export { formsOf, knownSecrets, patternOf, rememberSecretFile } from './secrets.ts';
export { isPassword, isSecretOption, rememberSettings } from './secrets.ts';
export { credentials, secretMask, secretsAmong } from './secrets.ts';
export { MOST_BYTES } from './files.ts';
export { isSecretName, partsOf, secretVariables, type SecretSource } from './secrets.ts';
export { hideSecrets, resolveSecrets, secretHider, secretReferrer } from './secret-references.ts';
export { referencesIn, referrerOf, requireSecrets } from './secret-references.ts';
export { secretOf, sourceText } from './secret-references.ts';
export { learnSecretsOfCode } from './secrets-of-code.ts';
export {
  holdsSecrets,
  knownSettings,
  learnSecretsIn,
  parseDotenv,
  settingNamed,
} from './secret-files.ts';
export { secretsInText } from './secrets-in-text.ts';
export { leadsOutside, relativePath, writtenPath } from './paths.ts';
export { NODE_BUILD } from './node-build.ts';
export { isAlive, withFolderLock } from './folder-lock.ts';
export { keptInRetries } from './running-test.ts';
export { runnerTimeout, runningTest, startTestClock, type RunnerTimeout } from './running-test.ts';
export { signalPoll } from './signal-watch.ts';
export { drive } from './drive.ts';
export { endsWithin, hasTimeLimit, takeSlices, timeLimits } from './time-limit.ts';

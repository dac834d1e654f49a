/** Reads histories, checks them and reports. */
import { didYouMean } from '../../support/suggest/index.ts';
import {
  checkAndName,
  ConsistencyError,
  checkAsRead,
  models,
  writeEvidence,
} from '../../../invariants/history/index.ts';
import type {
  CheckRequest,
  CheckResult,
  Model,
  TransactionModel,
} from '../../../invariants/history/index.ts';
import { otherNames, OWN_MODEL, promises } from '../../history/formats/index.ts';
import { toJson, withEmptyReads } from '../../history/index.ts';
import { preventsPass, reason, type Reason } from '../../reasons/index.ts';
import { during } from '../../support/io/index.ts';
import { initialOf } from './initial.ts';
import { hasUnwrittenZero, INITIAL_HINT } from './initial-hint.ts';
import type { CheckFlags } from './flags.ts';
import { isModulePath, loadModel } from './own-model.ts';
import { pageOf } from './page.ts';
import { jsonOf, textOf, type Checked } from './report.ts';
import { attempts, ExitCode, UsageError, writeWhole, type Session } from '../terminal/index.ts';
import { type NamedHistory, formatNames, readHistories } from './read-histories.ts';

const transactionModels: readonly string[] = ['list-append', 'rw-register'];
const modelNames = [...Object.keys(models), ...transactionModels, ...Object.keys(otherNames)];

/** Checks every readable file, then throws if others had problems. */
export async function checkCommand(
  files: readonly string[],
  flags: CheckFlags,
  session: Session,
): Promise<ExitCode> {
  const { io } = session;
  expectKnown('--format', flags.format, formatNames);
  const { model = '' } = flags;
  const ownModel = isModulePath(model) ? await loadModel(model) : null;
  if (ownModel === null) expectKnown('--model', flags.model, modelNames);
  else if (flags.initial !== undefined) {
    throw new UsageError(`--initial: ${model} has its own initial state; change it there`);
  }
  if (flags.html !== undefined && files.length > 1) {
    throw new UsageError('--html supports only one history: name a single file');
  }
  const { histories, problems } = during('reading the histories', () =>
    readHistories(files, flags.format, ownModel === null ? flags.model : OWN_MODEL, io),
  );
  const checked = histories.flatMap((history) => {
    const own: string[] = [];
    const one = attempts(own)(() =>
      during(`checking ${history.file}: ${history.read.history.length} operations`, () =>
        checkOne(history, flags, ownModel),
      ),
    );
    problems.push(...own.map((text) => (files.length > 1 ? `${history.file}: ${text}` : text)));
    return one ?? [];
  });
  for (const each of checked) {
    io.print(flags.json === true ? `${toJson(jsonOf(each))}\n` : textOf(each, session));
  }
  const [first] = checked;
  if (flags.html !== undefined && first !== undefined) {
    writeWhole(flags.html, 'page', pageOf(first), files);
  }
  const refuted = checked.find(({ result }) => result.counterexample !== undefined);
  if (refuted !== undefined && flags.html === undefined && flags.json !== true) {
    const alone = files.length > 1 ? `check ${refuted.file} alone, and ` : '';
    io.print(`\n  To see the operations on a timeline, ${alone}add --html history.html\n`);
  }
  if (problems.length > 0) throw new UsageError(problems.join('\n'));
  const verdicts = checked.map(({ result }) => result.verdict);
  if (verdicts.includes('invalid')) return ExitCode.violated;
  return verdicts.includes('unknown') ? ExitCode.inconclusive : ExitCode.ok;
}

/** CPU seconds to reach a verdict, and then to shrink the counterexample. */
const secondsForVerdict = 10;
const secondsForCounterexample = 3;

function checkOne(
  { file, read }: NamedHistory,
  flags: CheckFlags,
  ownModel: Model | null,
): Checked {
  // A history that was read without problems has both.
  const modelName = ownModel?.name ?? read.model ?? '';
  const object = read.object ?? '';
  const isTransactions = transactionModels.includes(object);
  const initial = initialOf(flags.initial, object, read.history);
  const model = isTransactions
    ? (object as TransactionModel)
    : (ownModel ?? (models[object]?.(initial) as Model));
  const consistency = flags.consistency ?? defaultConsistency(modelName, isTransactions);
  const quiescentAt = flags.quiescentAt ?? read.quiescentAt;
  const request: CheckRequest = {
    consistency,
    ...(isTransactions && initial !== undefined ? { initial } : {}),
    ...(flags.configurations === undefined ? {} : { configurations: flags.configurations }),
    ...(quiescentAt === null ? {} : { quiescentAt }),
  };
  try {
    const seconds = flags.seconds ?? secondsForVerdict;
    const before = process.cpuUsage();
    const checkWith = (options: CheckRequest, reading = read): CheckResult =>
      checkAsRead(reading, flags.initial !== undefined, (history) =>
        checkAndName(history, model, options),
      );
    const quick = checkWith({ ...request, counterexample: false, mayContinue: within(seconds) });
    const cpuMs = cpuMsSince(before);
    const mayContinue = within(cpuMs / 1000 + secondsForCounterexample);
    const detailed = quick.verdict === 'invalid' ? checkWith({ ...request, mayContinue }) : quick;
    // The second check may run out of time. In that case, keep the first verdict.
    const found = detailed.verdict === quick.verdict ? detailed : quick;
    // A history without a success is valid whatever the system does.
    const isVacuous =
      found.verdict === 'valid' && !read.history.some(({ outcome }) => outcome === 'ok');
    const exhausted = 'no operation succeeded, so nothing was tested';
    const result: CheckResult = isVacuous ? { ...found, verdict: 'unknown', exhausted } : found;
    const checked = { file, read, model, modelName, consistency, result, cpuMs };
    // The hints below need to know what the operations mean.
    if (ownModel !== null) return checked;
    const { counterexample } = result;
    if (initial === undefined && counterexample && hasUnwrittenZero(checked, counterexample))
      return { ...checked, hint: INITIAL_HINT };
    if (result.verdict !== 'valid') return checked;
    const ifEmpty = withEmptyReads(read.history, object);
    const asked = { ...request, counterexample: false, mayContinue: within(seconds) };
    if (ifEmpty !== null && checkWith(asked, { ...read, history: ifEmpty }).verdict === 'invalid')
      return withGap(checked, reason('history-read-without-value', {}), flags);
    if (writeEvidence(read.history, initial) === 'unread') {
      return withGap(
        checked,
        reason('history-writes-unread', {}, { generatedReads: false }),
        flags,
      );
    }
    return checked;
  } catch (error) {
    if (error instanceof ConsistencyError) throw new UsageError(`--consistency ${error.message}`);
    throw error;
  }
}

function withGap(checked: Checked, gap: Reason, { strict }: CheckFlags): Checked {
  if (!preventsPass(gap, strict)) return { ...checked, warnings: [gap] };
  return { ...checked, result: { ...checked.result, verdict: 'unknown', exhausted: gap.message } };
}

function defaultConsistency(modelName: string, isTransactions: boolean): string {
  const most = isTransactions ? 'strict-serializable' : 'linearizable';
  return promises[modelName] ?? most;
}

/** Returns a function that is true until `seconds` of CPU time have been used. */
function within(seconds: number): () => boolean {
  const start = process.cpuUsage();
  return () => cpuMsSince(start) < 1000 * seconds;
}

function cpuMsSince(start: NodeJS.CpuUsage): number {
  const { user, system } = process.cpuUsage(start);
  return (user + system) / 1000;
}

function expectKnown(option: string, name: string | undefined, known: readonly string[]): void {
  if (name === undefined || known.includes(name)) return;
  throw new UsageError(
    `${option} ${name}: expected one of ${known.join(', ')}${didYouMean(name, known)}`,
  );
}

/** Eventual convergence, checked on the reads of clients. */
import { merged } from '../../sim/engine/index.ts';
import type { History, Value } from '../../sim/history/index.ts';
import { evidenceOf } from './evidence.ts';
import { label } from './explain.ts';
import { shrink } from './minimize.ts';
import { type Model, valueKey } from './model.ts';
import { DIRTY_READ, DIVERGENCE, INVENTED_VALUE } from './names/anomaly.ts';
import { type CheckOptions, type CheckResult, type Verdict, budgetOf } from './result.ts';
import { weakenFor } from './weaken.ts';
import { NO_FINAL_READS } from './undecided.ts';

export interface ConvergenceOptions extends CheckOptions {
  /** The time after which no update was in flight. Default: unknown. */
  readonly quiescentAt?: number;
}

/**
 * For registers. Reads after quiescence must agree per key and return a written
 * value, or a list of concurrent versions. The verdict is `unknown` if the run ended before
 * quiescence or has no read after it. O(n).
 */
export function checkConvergence(
  history: History,
  model: Model,
  options: ConvergenceOptions = {},
): CheckResult {
  const { quiescentAt } = options;
  const base = { algorithm: 'final reads', operations: history.length, configurations: 0 };
  if (quiescentAt === undefined)
    return merged(base, { verdict: 'unknown', exhausted: NO_FINAL_READS.quiescence });
  const verdict = judge(history, model, quiescentAt);
  if (verdict === 'unknown') return merged(base, { verdict, exhausted: NO_FINAL_READS.lateRead });
  if (verdict === 'valid' || options.counterexample === false) return merged(base, { verdict });
  const found = shrink({
    history,
    weaken: weakenFor(model),
    evidenceOf: evidenceOf(model),
    decide: (candidate) => ({
      verdict: judge(candidate, model, quiescentAt) === 'invalid' ? 'invalid' : 'valid',
      configurations: 0,
    }),
    mayContinue: budgetOf(options).mayContinue,
  });
  const reads = found.core.filter(({ outcome }) => outcome === 'ok');
  const said = reads.map((read) => label(read, model)).join(' and ');
  const because =
    reads.length === 1
      ? [`${said} returned a value that no one wrote.`]
      : [`${said} disagree, though all updates had finished.`];
  const hasFailedWrite = found.history.some(({ outcome }) => outcome === 'fail');
  const ofOneRead = hasFailedWrite ? DIRTY_READ : INVENTED_VALUE;
  const name = reads.length === 1 ? ofOneRead : DIVERGENCE;
  return { ...base, verdict, counterexample: { ...found, name, because } };
}

function judge(history: History, model: Model, quiescentAt: number): Verdict {
  const written = new Map<string, Set<unknown>>();
  for (const { input, output, outcome } of history) {
    if (outcome === 'fail') continue;
    const access = model.access?.(input, outcome === 'ok' ? output : undefined);
    if (access?.produces === undefined) continue;
    const key = model.partitionBy?.(input) ?? '';
    const values = written.get(key) ?? new Set();
    written.set(key, values.add(valueKey(access.produces)));
  }
  const final = new Map<string, unknown>();
  for (const { input, output, outcome, invokedAt } of history) {
    if (outcome !== 'ok' || invokedAt < quiescentAt) continue;
    const access = model.access?.(input, output);
    if (access?.observes === undefined || access.produces !== undefined) continue;
    const key = model.partitionBy?.(input) ?? '';
    const value = valueKey(access.observes);
    const known = written.get(key) ?? new Set();
    if (!isEmpty(access.observes, model) && !areKnown(access.observes, known)) return 'invalid';
    if (final.has(key) && final.get(key) !== value) return 'invalid';
    final.set(key, value);
  }
  return final.size === 0 ? 'unknown' : 'valid';
}

/** Whether this may be the initial value of a replicated object of any type. */
function isEmpty(value: Value, model: Model): boolean {
  return value === 0 || value === '' || valueKey(value) === valueKey(model.initialValue ?? null);
}

/** Whether the value was written, or is a list of concurrent versions that all were. */
function areKnown(value: Value, known: ReadonlySet<unknown>): boolean {
  if (known.has(valueKey(value))) return true;
  return Array.isArray(value) && (value as readonly Value[]).every((one) => areKnown(one, known));
}

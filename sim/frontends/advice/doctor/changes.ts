/** Candidate changes to the settings of a scenario. */
import { z } from 'zod';
import { factsOf, type ProtocolEntry, type Scenario } from '../../../scenario/index.ts';
import { groupOf, intersectingQuorums, optionsOf } from './groups.ts';
import type { RunMonitor } from './run-monitor.ts';

export interface Change {
  /** The change as an instruction: "remove the mutant quorum-half". */
  readonly text: string;
  /** The changed setting, named as a cause: "the mutant quorum-half". */
  readonly culprit: string;
  readonly about: 'mutant' | 'retry' | 'size' | 'quorum' | 'option' | 'protocol' | 'faults';
  readonly scenario: Scenario;
}

/** A scenario, its protocol, and the observations from one run of it. */
export interface ObservedScenario {
  readonly scenario: Scenario;
  readonly entry: ProtocolEntry;
  readonly monitor: RunMonitor;
}

type Options = Readonly<Record<string, unknown>>;

/** Removes each mutant in turn, then all of them, because two may cause the same violation. */
export function withoutMutants({ scenario, entry }: ObservedScenario): Change[] {
  const { mutants } = scenario;
  const change = (ids: readonly string[], culprit: string, does: string): Change => ({
    text: `remove ${culprit}${does}`,
    culprit,
    about: 'mutant',
    scenario: { ...scenario, mutants: mutants.filter((id) => !ids.includes(id)) },
  });
  const each = mutants.map((id) => {
    const does = entry.mutants.find((mutant) => mutant.id === id)?.description ?? '';
    return change([id], `the mutant ${id}`, ` (${does.replace(/\.$/, '')})`);
  });
  const all = change(mutants, `the mutants ${mutants.join(' and ')}`, '');
  return mutants.length > 1 ? [...each, all] : each;
}

export function withKeys({ scenario }: ObservedScenario): Change[] {
  const { retry } = scenario;
  if (retry.idempotency.required) return [];
  const idempotency = { ...retry.idempotency, required: true };
  return [
    {
      text: 'set retry.idempotency.required to true, so that retries reuse the idempotency key',
      culprit: 'retry.idempotency.required: false',
      about: 'retry',
      scenario: { ...scenario, retry: { ...retry, idempotency } },
    },
  ];
}

/** Grows the cluster to tolerate the nodes that were Byzantine or down at the same time. */
export function withMoreNodes({ scenario, monitor }: ObservedScenario): Change[] {
  const { cluster_config: cluster } = scenario;
  const { failureTolerance, byzantine } = factsOf(scenario);
  const factor = byzantine ? 3 : 2;
  const failures = Math.max(
    byzantine ? monitor.byzantine.size : monitor.mostDown,
    failureTolerance,
  );
  const nodes = factor * failures + 1;
  if (nodes <= cluster.nodes) return [];
  const fail = byzantine ? 'be Byzantine' : 'fail at once';
  const text =
    `run ${nodes} nodes, not ${cluster.nodes}: ${failures} may ${fail}, and tolerating f faults ` +
    `needs ${factor}f + 1 nodes`;
  const grown = { ...cluster, nodes, failure_tolerance: failures };
  const culprit = `a cluster of ${cluster.nodes} nodes, of which ${failures} may ${fail}`;
  return [{ text, culprit, about: 'size', scenario: { ...scenario, cluster_config: grown } }];
}

/** Grows the deciding group to tolerate f failures, if the cluster has enough nodes. */
export function withMoreMembers({ scenario, entry }: ObservedScenario): Change[] {
  const { option, members, what } = groupOf(entry, scenario);
  const { failureTolerance, byzantine, nodes } = factsOf(scenario);
  const needed = (byzantine ? 3 : 2) * failureTolerance + 1;
  if (option === null || option === 'groups' || needed <= members || needed > nodes) return [];
  const names = Array.from({ length: needed }, (_, i) => `n${i + 1}`);
  const value = option === 'copies' ? needed : names;
  const text = `set options.${option} to ${plainText(value)}: ${members} ${what} are too few`;
  const options = { ...scenario.options, [option]: value };
  return optionChange({ scenario, entry }, options, text, `${members} ${what}`);
}

/** Enlarges quorums that do not necessarily intersect. */
export function withQuorums({ scenario, entry }: ObservedScenario): Change[] {
  const options = intersectingQuorums(entry, scenario);
  if (options === null) return [];
  const sizes = Object.entries(options)
    .filter(([name, size]) => scenario.options[name] !== size)
    .map(([name, size]) => `options.${name} to ${String(size)}`);
  const { members, what } = groupOf(entry, scenario);
  return [
    {
      text: `set ${sizes.join(' and ')}: two quorums of ${members} ${what} must intersect`,
      culprit: 'quorums that may not intersect',
      about: 'quorum',
      scenario: { ...scenario, options },
    },
  ];
}

/** Resets each option to its default, one at a time. */
export function withDefaults({ scenario, entry }: ObservedScenario): Change[] {
  return Object.keys(scenario.options).flatMap((name) => {
    const { [name]: written, ...options } = scenario.options;
    const fallback = optionsOf(entry, { ...scenario, options })[name];
    const text =
      isPlain(fallback) && isPlain(written)
        ? `set options.${name} to ${String(fallback)}, not ${String(written)}`
        : `remove options.${name} (${JSON.stringify(written)})`;
    return optionChange({ scenario, entry }, options, text, writtenText(name, written));
  });
}

/** Resets the named options to their defaults. */
export function withoutOptions(
  subject: Pick<ObservedScenario, 'scenario' | 'entry'>,
  names: readonly string[],
): Change[] {
  const options = Object.entries(subject.scenario.options);
  const kept = options.filter(([name]) => !names.includes(name));
  const gone = options.filter(([name]) => names.includes(name));
  const culprit = gone.map(([name, value]) => writtenText(name, value)).join(' with ');
  const text = `remove ${names.map((name) => `options.${name}`).join(' and ')}`;
  return optionChange(subject, Object.fromEntries(kept), text, culprit);
}

/** Tries other enum and boolean values, for the options that are set or for those that are not. */
export function withOtherValues(
  { scenario, entry }: ObservedScenario,
  which: 'set' | 'unset',
): Change[] {
  const shape = z.toJSONSchema(entry.optionsSchema, { io: 'input', unrepresentable: 'any' });
  const current = optionsOf(entry, scenario);
  return Object.entries(shape.properties ?? {}).flatMap(([name, schema]) => {
    const written = scenario.options[name];
    if ((written !== undefined) !== (which === 'set') || typeof schema !== 'object') return [];
    return valuesOf(name, schema, current[name], scenario)
      .filter((value) => value !== written && value !== current[name])
      .flatMap((value) => {
        const not = written === undefined ? '' : `, not ${plainText(written)}`;
        const text = `set options.${name} to ${String(value)}${not}`;
        const culprit = writtenText(name, written ?? current[name]);
        const options = { ...scenario.options, [name]: value };
        return optionChange({ scenario, entry }, options, text, culprit);
      });
  });
}

/** Returns all values of an enum or boolean. A numeric option that is off is switched on. */
function valuesOf(
  name: string,
  { type, enum: words }: { readonly type?: unknown; readonly enum?: readonly unknown[] },
  current: unknown,
  scenario: Scenario,
): readonly unknown[] {
  if (words !== undefined) return words;
  if (type === 'boolean') return [true, false];
  const isOff = current === undefined || current === null;
  if (!isOff || (type !== 'number' && type !== 'integer')) return [];
  return [name.endsWith('_ms') ? 10 * factsOf(scenario).latencyMs : 1];
}

/** Returns the change only if the protocol accepts it and the effective options differ. */
function optionChange(
  { scenario, entry }: Pick<ObservedScenario, 'scenario' | 'entry'>,
  options: Options,
  text: string,
  culprit: string,
): Change[] {
  const { nodes } = scenario.cluster_config;
  if (!entry.optionsSchema.safeParse(options).success) return [];
  if ((entry.optionProblems?.(options, nodes, false) ?? []).length > 0) return [];
  const changed = { ...scenario, options };
  const [before, after] = [scenario, changed].map((one) => JSON.stringify(optionsOf(entry, one)));
  return before === after ? [] : [{ text, culprit, about: 'option', scenario: changed }];
}

function writtenText(name: string, value: unknown): string {
  return value === undefined || value === null
    ? `options.${name}, which is not set`
    : `options.${name}: ${plainText(value)}`;
}

function plainText(value: unknown): string {
  return typeof value === 'string' ? value : JSON.stringify(value);
}

function isPlain(value: unknown): boolean {
  return ['string', 'number', 'boolean'].includes(typeof value);
}

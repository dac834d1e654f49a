/** What could be changed in the settings of a scenario. */
import { z } from 'zod';
import { factsOf, type ProtocolEntry, type Scenario } from '../../scenario/index.ts';
import { groupOf, meetingQuorums, optionsOf } from './groups.ts';
import type { Watch } from './watch.ts';

export interface Change {
  /** As an order: "leave out the mutant quorum-half". */
  readonly text: string;
  /** What it changes, as a cause: "the mutant quorum-half". */
  readonly culprit: string;
  readonly about: 'mutant' | 'retry' | 'size' | 'quorum' | 'option' | 'protocol' | 'faults';
  readonly scenario: Scenario;
}

/** A scenario with its protocol, and what was seen in a run of it. */
export interface Watched {
  readonly scenario: Scenario;
  readonly entry: ProtocolEntry;
  readonly watch: Watch;
}

type Options = Readonly<Record<string, unknown>>;

/** Without one of its deliberate errors; without all, for two may do the same harm. */
export function withoutMutants({ scenario, entry }: Watched): Change[] {
  const { mutants } = scenario;
  const change = (ids: readonly string[], culprit: string, does: string): Change => ({
    text: `leave out ${culprit}${does}`,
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

export function withKeys({ scenario }: Watched): Change[] {
  const { retry } = scenario;
  if (retry.idempotency.required) return [];
  const idempotency = { ...retry.idempotency, required: true };
  return [
    {
      text: 'set retry.idempotency.required to true: a retry carries the key of the first try',
      culprit: 'retry.idempotency.required: false',
      about: 'retry',
      scenario: { ...scenario, retry: { ...retry, idempotency } },
    },
  ];
}

/** As many nodes as it takes to survive those that lie or are down at a time. */
export function withMoreNodes({ scenario, watch }: Watched): Change[] {
  const { cluster_config: cluster } = scenario;
  const { failureTolerance, byzantine } = factsOf(scenario);
  const factor = byzantine ? 3 : 2;
  const failures = Math.max(byzantine ? watch.liars.size : watch.mostDown, failureTolerance);
  const nodes = factor * failures + 1;
  if (nodes <= cluster.nodes) return [];
  const fail = byzantine ? 'lie' : 'fail at a time';
  const text =
    `run ${nodes} nodes, not ${cluster.nodes}: ${failures} may ${fail}, and to survive f takes ` +
    `${factor}f + 1`;
  const grown = { ...cluster, nodes, failure_tolerance: failures };
  const culprit = `a cluster of ${cluster.nodes} of which ${failures} may ${fail}`;
  return [{ text, culprit, about: 'size', scenario: { ...scenario, cluster_config: grown } }];
}

/** As many of those who decide as it takes, where there are nodes enough. */
export function withMoreMembers({ scenario, entry }: Watched): Change[] {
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

/** Quorums that meet, when those that are in effect need not. */
export function withQuorums({ scenario, entry }: Watched): Change[] {
  const options = meetingQuorums(entry, scenario);
  if (options === null) return [];
  const sizes = Object.entries(options)
    .filter(([name, size]) => scenario.options[name] !== size)
    .map(([name, size]) => `options.${name} to ${String(size)}`);
  const { members, what } = groupOf(entry, scenario);
  return [
    {
      text: `set ${sizes.join(' and ')}: two quorums of ${members} ${what} have to meet`,
      culprit: 'quorums that need not meet',
      about: 'quorum',
      scenario: { ...scenario, options },
    },
  ];
}

/** One option as its protocol would have it. */
export function withDefaults({ scenario, entry }: Watched): Change[] {
  return Object.keys(scenario.options).flatMap((name) => {
    const { [name]: written, ...options } = scenario.options;
    const fallback = optionsOf(entry, { ...scenario, options })[name];
    const text =
      isPlain(fallback) && isPlain(written)
        ? `set options.${name} to ${String(fallback)}, not ${String(written)}`
        : `leave out options.${name} (${JSON.stringify(written)})`;
    return optionChange({ scenario, entry }, options, text, writtenText(name, written));
  });
}

/** Some options as the protocol would have them. */
export function withoutOptions(
  subject: Pick<Watched, 'scenario' | 'entry'>,
  names: readonly string[],
): Change[] {
  const options = Object.entries(subject.scenario.options);
  const kept = options.filter(([name]) => !names.includes(name));
  const gone = options.filter(([name]) => names.includes(name));
  const culprit = gone.map(([name, value]) => writtenText(name, value)).join(' with ');
  const text = `leave out ${names.map((name) => `options.${name}`).join(' and ')}`;
  return optionChange(subject, Object.fromEntries(kept), text, culprit);
}

/** Other words and switches, for the options that are written or for those that are not. */
export function withOtherWords(
  { scenario, entry }: Watched,
  which: 'written' | 'left out',
): Change[] {
  const shape = z.toJSONSchema(entry.optionsSchema, { io: 'input', unrepresentable: 'any' });
  const current = optionsOf(entry, scenario);
  return Object.entries(shape.properties ?? {}).flatMap(([name, schema]) => {
    const written = scenario.options[name];
    if ((written !== undefined) !== (which === 'written') || typeof schema !== 'object') return [];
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

/** Words and switches have few values; what happens never is made to happen now and then. */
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

/** A change that makes a difference, and that the protocol accepts. */
function optionChange(
  { scenario, entry }: Pick<Watched, 'scenario' | 'entry'>,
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
    ? `options.${name}, which is left out`
    : `options.${name}: ${plainText(value)}`;
}

function plainText(value: unknown): string {
  return typeof value === 'string' ? value : JSON.stringify(value);
}

function isPlain(value: unknown): boolean {
  return ['string', 'number', 'boolean'].includes(typeof value);
}

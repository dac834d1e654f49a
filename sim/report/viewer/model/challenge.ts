/** A lesson's challenge and its rules, which the page and the command line share. */
import type { Catalogue, Scenario } from '../../../scenario/index.ts';
import type { Setup, TimedAction } from '../live/request.ts';
import type { Scene } from './scene.ts';

export interface Challenge {
  readonly say: string;
  readonly hint: string | null;
  /** The description of the broken rule. */
  readonly bug: string | null;
  /** The goal is its only invariant, because any violation ends a run. */
  readonly setup: Setup & { readonly goal: string; readonly seed: string };
  /** The requests to choose from; null if the learner types them. */
  readonly requests: readonly string[] | null;
  readonly maxActions: number;
  /** How many nodes the learner may make Byzantine. */
  readonly byzantine: number;
}

export function challengeOf(scenario: Scenario, { protocols }: Catalogue): Challenge | null {
  const written = scenario.lesson?.challenge;
  if (written === undefined) return null;
  const { say, hint = null, goal, mutant = null, requests = null, byzantine } = written;
  const setup = {
    protocol: scenario.protocol,
    nodes: written.nodes ?? scenario.cluster_config.nodes,
    seed: String(scenario.seed ?? 1),
    options: scenario.options,
    hasClient: false,
    mutant,
    goal,
  };
  const broken = protocols.get(scenario.protocol)?.mutants.find(({ id }) => id === mutant);
  const bug = broken?.description ?? null;
  return {
    say: say.trim(),
    hint,
    bug,
    setup,
    requests,
    maxActions: written.max_actions,
    byzantine,
  };
}

const changesLinks = ({ action }: TimedAction): boolean =>
  action.type === 'cut' || action.type === 'heal';

/** One click may heal and cut several links, so such changes at one instant count once. */
export function countOf(past: readonly TimedAction[]): number {
  return past.filter((one, i) => {
    const before = past[i - 1];
    return !(before?.atUs === one.atUs && changesLinks(before) && changesLinks(one));
  }).length;
}

/** The limit that these actions exceed, as a message. Null if they keep to all. */
export function exceededLimit(challenge: Challenge, past: readonly TimedAction[]): string | null {
  const { maxActions, byzantine } = challenge;
  const count = countOf(past);
  if (count > maxActions) return `Too many actions: ${count}, and the limit is ${maxActions}.`;
  const liars = past.filter(({ action }) => action.type === 'byzantine').length;
  if (liars <= byzantine) return null;
  return `Too many Byzantine nodes: ${liars}, and the limit is ${byzantine}.`;
}

export const isGoalReached = ({ setup }: Challenge, { lamps }: Scene): boolean =>
  lamps.some(({ id, outcome }) => id === setup.goal && outcome === 'violated');

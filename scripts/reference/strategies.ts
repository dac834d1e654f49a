/** The table of all that `--strategy` accepts. */
import {
  strategies as all,
  strategiesIgnoringModel,
  type SearchStrategy,
} from '../../sim/search/index.ts';
import { byText, quoted, table } from './markdown.ts';

const DESCRIPTIONS: Readonly<Record<string, string>> = {
  adversary:
    'Byzantine nodes send messages from other attempts. ' +
    'New attempts continue from states in which correct nodes conflict.',
  aimed: 'A timed run has its faults just before or after events.',
  attack: 'One node decides alone. Then lies or restarts hide that decision from the next quorum.',
  'byzantine-progress':
    'Byzantine nodes misbehave throughout a timed run, and the others must make progress.',
  crashes:
    'Nodes crash, but all messages arrive on time. It is for protocols with `assumesSynchrony`.',
  futures:
    'Time passes only as far as each step needs it. ' +
    'Many short attempts continue from each state with new facts. It is for leases.',
  'leader-changes':
    'A timed run deposes each new leader of [a Raft server](../your-raft.md) early in its term.',
  'extra-faults':
    'Timed runs with the kinds of `extra_faults`, aimed at writes and at new types of broadcasts.',
  outage: 'After a calm stretch, all nodes lose power, or the network fails for ten minutes.',
  paced: 'A timed run of programs has one fault after another, each at a step of a request.',
  pct: 'Chains of messages have random priorities, which change at a few points.',
  phases:
    'Each phase delivers the messages that pass a filter. Faults follow changes of state. ' +
    'Some runs restart a node right after a promise, or have long series of requests.',
  stalls:
    'A node is away, and must then replace one that dies by degrees. The faults end for a ' +
    'quorum, which must make progress. Some runs begin as `phases` or `random-walk` do.',
  'random-walk':
    'Each step draws a class of events by its weight, and then one event of that class. ' +
    'Some walks prefer the newest message, or crash a node during a write.',
  reigns:
    'One leader follows another, each with a quorum of its own voters. ' +
    'Many reigns end in the middle of a request.',
  swarm: 'A timed run has a random subset of the kinds of faults.',
  takeover: 'A leader is replaced as early as possible, and clients then ask the old one.',
  timelines: 'A timed run has one to five faults at random times.',
  turns:
    'One quorum after another has a turn. ' +
    'New attempts continue from a state that a node rarely reaches.',
};

export function strategies(): string {
  const rows = all
    .toSorted((a, b) => byText(a.name, b.name))
    .map((strategy) => [
      quoted([strategy.name]),
      descriptionOf(strategy),
      strategiesIgnoringModel.includes(strategy) ? 'no' : 'yes',
    ]);
  return [
    '`--strategy` takes these names, and `--coverage` counts runs by them. ' +
      'The default, `portfolio`, is ' +
      '[a mix](../search.md#search-strategies) that suits the scenario. ' +
      '`schism search` also takes [`exhaustive`](../search.md#exhaustive-search).',
    table(
      ['strategy', 'what happens', 'takes [a fault model](../faults.md#the-fault-model)'],
      rows,
    ),
  ].join('\n\n');
}

function descriptionOf(strategy: SearchStrategy): string {
  const description = DESCRIPTIONS[strategy.name];
  if (description === undefined) {
    throw new Error(`describe the strategy ${strategy.name} in scripts/reference/strategies.ts`);
  }
  return description;
}

/** The table of all that `--strategy` accepts. */
import { arms, strategiesIgnoringModel, type SearchStrategy } from '../../sim/search/index.ts';
import { byText, quoted, table } from './markdown.ts';

const DESCRIPTIONS: Readonly<Record<string, string>> = {
  adversary:
    'Byzantine nodes send messages from other runs. ' +
    'New runs continue from states in which correct nodes conflict.',
  aimed: 'A timed run has its faults just before or after events.',
  attack: 'One node decides alone. Then lies or restarts hide that decision from the next quorum.',
  'byzantine-progress':
    'Byzantine nodes misbehave throughout a timed run, and the others must make progress.',
  'crash-points': 'A node crashes while it has an unsynced write, and restarts soon.',
  crashes:
    'Nodes crash, but all messages arrive on time. It is for protocols with `assumesSynchrony`.',
  follow: 'The newest message mostly arrives first, so one exchange ends while the others wait.',
  futures:
    'Time passes only as far as each step needs it. ' +
    'Many short runs continue from each state with a new combination of facts. It is for leases.',
  'leader-changes':
    'A timed run deposes each new leader of [a Raft server](../your-raft.md) early in its term.',
  liveness: 'After a random walk, the faults end for a quorum, which must then make progress.',
  'extra-faults':
    'Timed runs with the kinds of `extra_faults`, aimed at writes and at new types of broadcasts.',
  outage: 'After a calm stretch, all nodes lose power, or the network fails for ten minutes.',
  paced: 'A timed run of programs has one fault after another, each at a step of a request.',
  pct: 'Chains of messages have random priorities, which change at a few points.',
  phases: 'Each phase delivers the messages that pass a filter. Faults follow changes of state.',
  stalls:
    'A node is away, and must then replace one that dies by degrees. The faults end for a ' +
    'quorum, which must make progress. Some runs begin as `phases` or `random-walk` do.',
  'phases-liveness': 'After `phases`, the faults end for a quorum, which must then make progress.',
  pos: 'Events have random priorities. Those that race with the chosen event get new ones.',
  quorums: 'The nodes of one quorum communicate while the others wait. Then another takes over.',
  'random-walk':
    'Each step draws a class of events by its weight, and then one event of that class.',
  reigns:
    'One leader follows another, each with a quorum of its own voters. ' +
    'Many reigns end in the middle of a request.',
  restarts: 'Like `phases`, with contested elections, and restarts right after a promise.',
  rounds: 'Each round has one action, and then only some of the links deliver.',
  'seeded-adversary':
    'Like `adversary`, but it learns only within one run, so its seed repeats it.',
  'seeded-turns': 'Like `turns`, but it learns only within one run, so its seed repeats it.',
  'stale-leader':
    'Timers keep their spacing, and a deposed leader hears nothing of the later epoch. ' +
    'It is for leases.',
  swarm: 'A timed run has a random subset of the kinds of faults.',
  'swarm-walk': 'Like `random-walk`, with other weights in each run.',
  takeover: 'A leader is replaced as early as possible, and clients then ask the old one.',
  timelines: 'A timed run has one to five faults at random times.',
  turns: 'Quorums run in turn. New runs continue from a state that a node rarely reaches.',
  walks:
    '[Light walks](../strategies.md#light-walks) call only the handlers and the safety invariants.',
};

export function strategies(): string {
  const rows = arms
    .toSorted((a, b) => byText(a.name, b.name))
    .map((strategy) => [
      quoted([strategy.name]),
      descriptionOf(strategy),
      strategiesIgnoringModel.includes(strategy) ? 'no' : 'yes',
    ]);
  return [
    '`--strategy` takes these names, and `--coverage` counts runs by them. ' +
      'The default, `portfolio`, is ' +
      '[a mix](../strategies.md#search-strategies) that suits the scenario. ' +
      '`schism search` also takes [`exhaustive`](../strategies.md#how-an-exhaustive-search-works).',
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

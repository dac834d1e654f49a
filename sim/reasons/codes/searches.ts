/** The codes about a search as a whole: its budget, its bounds and its result. */
import { MORE_RUNS } from '../remedies.ts';
import type { Row } from '../row.ts';

export const searchRows = {
  'no-runs': {
    message: ['no run was completed;', 'allow more time'],
    isGap: true,
  },
  'one-run': {
    message: ['there was time for only one run;', 'allow more time'],
    isGap: true,
  },
  'max-events': {
    message: [
      'every run is cut short after {events} events (max_events);',
      'give the scenario a shorter duration',
    ],
    isGap: true,
  },
  'expected-violation-missing': {
    message: ['no violation within these bounds, but the scenario expects one'],
    remedies: [
      {
        text: 'search the scenario',
        instead: { exhaustiveSearch: 'raise the bounds', search: MORE_RUNS.text },
      },
      { text: 'allow more faults', without: ['exhaustiveSearch'] },
      'correct `expect`',
    ],
    isGap: true,
  },
  'plugin-missing': {
    message: [
      "a strict property ran under fast-check 5 without Schism's plugin, so it has no evidence;",
      'pass { plugins: [plugin()] } to fc.assert',
    ],
    isGap: true,
  },
  'violation-dropped': {
    message: [
      '{values} of {passed} values violated {invariants}, but the predicate let them pass;',
      'return the result, as in (run) => run.holds(), or read run.violation if you expect one',
    ],
    isGap: true,
  },
  'packages-slow': {
    message: [
      'each start of a node loads {packages} again, which probably takes most of the time;',
      "if that code keeps no state, write in the class's module:",
      'export const sharedPackages = {list}',
    ],
    isGap: false,
  },
  'violated-beyond-bounds': {
    message: ['{invariants} was violated, but only after a run had left its bounds'],
    remedies: [
      { text: 'raise `bounds.epochs`', with: ['epochBound'] },
      { text: 'raise `bounds.requests`', with: ['requestBound'] },
    ],
    isGap: false,
    isAboutStep: true,
  },
  'time-not-modelled': {
    message: [
      'an exhaustive search has no time, so it cannot check {invariants};',
      'run the default search too',
    ],
    isGap: false,
  },
  'faults-not-modelled': {
    message: [
      "an exhaustive search leaves out the scenario's own faults;",
      'run the default search too',
    ],
    isGap: false,
  },
  'states-unexplored': {
    message: [
      'no violation so far, but not everything within the bounds was explored;',
      'allow more states and time, or lower the bounds',
    ],
    isGap: true,
  },
  'no-event-possible': {
    message: [
      'no event is possible within these bounds, so nothing was tested;',
      'raise the bounds',
    ],
    isGap: true,
  },
  'mutant-not-caught': {
    message: ['the mutant {mutant} was not caught;', 'raise --budget'],
    isGap: true,
  },
  'search-cut': {
    meaning: [
      'A time limit ended a search early. `strict` and `requireAllRuns` forbid that.',
      'Raise the limit as the message says, or lower `runs`.',
    ],
    isGap: true,
  },
  'runs-undecided': {
    meaning: [
      'Some runs of `run --runs` ended before their invariants were tested.',
      'Repeat one with `--seed`: its verdict says why.',
    ],
    isGap: true,
  },
  'batch-abandoned': {
    meaning: [
      'A campaign gave up a batch of runs, or a scenario after several batches.',
      'Repeat the batch with the `search` flags in the message.',
    ],
    isGap: true,
  },
  'campaign-incomplete': {
    meaning: [
      'A campaign was stopped, lacks a shard, or has a damaged journal.',
      'Run `campaign resume`, or merge all shards.',
    ],
    isGap: true,
  },
} as const satisfies Record<string, Row>;

/** The codes about a search as a whole: its budget, its bounds and its result. */
import { MORE_RUNS, SKIP } from '../remedies.ts';
import type { Row } from '../row.ts';

export const searchRows = {
  'no-runs': {
    message: ['no run was completed;', 'allow more time'],
    grade: 'untested',
  },
  'max-events': {
    message: [
      'every run is cut short after {events} events (max_events);',
      'give the scenario a shorter duration',
    ],
    grade: 'untested',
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
    grade: 'untested',
  },
  'packages-slow': {
    message: [
      'each start of a node loads {packages} again, which probably takes most of the time;',
      "if that code keeps no state, write in the class's module:",
      'export const sharedPackages = {list}',
    ],
    grade: 'note',
  },
  'violated-beyond-bounds': {
    message: ['{invariants} was violated, but only after a run had left its bounds'],
    remedies: [
      { text: 'raise `bounds.epochs`', with: ['epochBound'] },
      { text: 'raise `bounds.requests`', with: ['requestBound'] },
      { ...SKIP, text: `${SKIP.text} if it need not hold there` },
    ],
    grade: 'untested',
    isAboutStep: true,
  },
  'time-not-modelled': {
    message: [
      'an exhaustive search has no time, so it cannot check {invariants};',
      'run the default search too',
    ],
    grade: 'note',
  },
  'faults-not-modelled': {
    message: [
      "an exhaustive search leaves out the scenario's own faults;",
      'run the default search for those,',
      'and this one on a copy without `faults` and `random_faults`',
    ],
    grade: 'if-asked',
  },
  'states-unexplored': {
    message: [
      'no violation so far, but not everything within the bounds was explored;',
      'allow more states and time, or lower the bounds',
    ],
    grade: 'untested',
  },
  'no-event-possible': {
    message: [
      'no event is possible within these bounds, so nothing was tested;',
      'raise the bounds',
    ],
    grade: 'untested',
  },
  'mutant-not-caught': {
    message: ['the mutant {mutant} was not caught;', 'raise --budget'],
    grade: 'untested',
  },
  'search-cut': {
    meaning: [
      'A time limit ended a search early. That is inconclusive if `time` left one run, if the ' +
        "test runner's timeout left under half of the stated `runs`, and with `requireAllRuns`.",
      'Raise the limit as the message says, or lower `runs`.',
    ],
    grade: 'if-asked',
  },
  'runs-undecided': {
    meaning: [
      'Some runs of `run --runs` ended before their invariants were tested.',
      'Repeat one with `--seed`: its verdict says why.',
    ],
    grade: 'untested',
  },
  'batch-abandoned': {
    meaning: [
      'A campaign gave up a batch of runs, or a scenario after several batches.',
      'Repeat the batch with the `search` flags in the message.',
    ],
    grade: 'untested',
  },
  'campaign-incomplete': {
    meaning: [
      'A campaign was stopped, lacks a shard, or has a damaged journal.',
      'Run `campaign resume`, or merge all shards.',
    ],
    grade: 'untested',
  },
} as const satisfies Record<string, Row>;

// What each part of CI may take, in minutes on two cores of 2 GHz. A new test is paid for within
// its row. No budget fails CI, because the speed of a host varies.

/** @typedef {{ name: string, minutes: number, parts: RegExp }} Row */

/** @param {string} names separated by spaces; each begins a path below `test/outside` */
const outside = (names) => `^outside test/outside/(?:${names.split(/\s+/).join('|')})`;

/** @type {(name: string, minutes: number, ...patterns: string[]) => Row} */
const row = (name, minutes, ...patterns) => ({
  name,
  minutes,
  parts: new RegExp(patterns.join('|')),
});

/** The tests that follow a page of the manual. */
export const GUIDES = row(
  'guides',
  13,
  outside(`install guide help contributing classes course debugging compiled/guide sql/guide
    try/jest campaign/newcomer report-lines`),
);

/** A part is `PROJECT PATH` or `phase NAME`. It belongs to the first row that matches. */
const ROWS = [
  GUIDES,
  row('entry points', 5, '^slow test/pipeline/', outside('conformance early-warnings')),
  row(
    'power of the search',
    7,
    '^slow .*(?:/search/|bug-pairs|jepsen|network/pairs|first-step|adapter/workloads)',
    outside(`gallery held-out disk/races pbft-rules sql/anomalies sql/libraries stand-ins/faults
      languages/nodes languages/threads languages/failpoints maelstrom hashicorp go-raft races`),
  ),
  row(
    'packages and servers',
    9,
    outside(`packages frameworks servers postgres redis stand-ins real-node sql compiled languages
      linux inside`),
  ),
  row('try and services', 4, outside('try services')),
  row(
    'campaigns and processes',
    3,
    outside('campaign jobs workers process endless allocation storms progress'),
  ),
  row('browser', 2, outside('viewer')),
  row('emulation', 1, outside('platforms')),
  row('other slow tests', 11, '^slow ', '^outside '),
  row('npm test with its install', 3, '^phase quick$'),
  row('tools, types, lint and slice', 6, '^phase tools$'),
];

/** Two files run at a time, but a phase has both cores. */
const WORKERS = 2;

/**
 * The table of the rows' minutes and budgets.
 * @param {readonly { part: string, seconds: number }[]} times
 * @param {number} slowdown how many times as long this host takes as the host of the budgets
 * @returns {string[]}
 */
export function budgetLines(times, slowdown) {
  const lines = ROWS.map((one) => {
    const minutes = times
      .filter(({ part }) => ROWS.find(({ parts }) => parts.test(part)) === one)
      .map(({ part, seconds }) => seconds / 60 / (part.startsWith('phase ') ? 1 : WORKERS))
      .reduce((sum, each) => sum + each, 0);
    const budget = one.minutes * slowdown;
    const figures = [minutes, budget].map((figure) => figure.toFixed(1).padStart(7)).join(' ');
    return `${figures}  ${one.name}${minutes > budget ? ' (over)' : ''}`;
  });
  return [`minutes  budget  (scaled to this host by ${slowdown})`, ...lines];
}

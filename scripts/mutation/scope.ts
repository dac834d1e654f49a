/** Which sources are mutated, and which tests run in which order. */

export const AREAS: Readonly<Record<string, readonly RegExp[]>> = {
  engine: [/^sim\/engine\//],
  invariants: [
    /^invariants\/raft\/(?:election-safety|leader-|log-matching|state-machine-safety|server)/,
    /^invariants\/positions/,
    /^protocols\/(?:multi-paxos|pbft)\/invariants\/(?:agreement|ledger)/,
  ],
  disk: [/^sim\/programs\/machine\/disk\//],
  verdict: [
    /^sim\/pipeline\/verdict\.ts/,
    /^sim\/evidence\/(?:inconclusive|outcome|tally|untested|warnings)/,
  ],
  faults: [/^sim\/faults\//],
  traces: [/^sim\/trace\//],
  histories: [/^(?:sim|invariants)\/history\//],
  shrinker: [/^sim\/shrink\/(?:loop|steps)\//],
};

export function areaOf(path: string): string | undefined {
  if (!path.endsWith('.ts')) return undefined;
  return Object.keys(AREAS).find((area) => AREAS[area]?.some((pattern) => pattern.test(path)));
}

/** The tests of one tier in one file. */
export interface Suite {
  readonly file: string;
  readonly tier: 'quick' | 'slow';
}

/** The tests that are about the mutated sources. They run first, and their slow tests run too. */
const RELATED = [
  /^test\/faults\//,
  /^test\/(?:trace|metrics|history|shrink)\//,
  /^test\/(?:engine|models)\//,
  /^test\/pipeline\/verdict/,
  /^test\/conformance\/faults/,
  /^test\/programs\/(?:disk|durability|network|untested)/,
  /^test\/(?:invariants|own-protocol|simulator-bugs)\//,
  /^test\/(?:cli|simulate)\/verdict/,
  /^test\/pipeline\/table\/reasons/,
  /^test\/search\/(?:choices|exhaustive)/,
];

/** These compare with stored runs. They run last, to show what no other test catches. */
export const GOLDEN = /^test\/(?:golden|released|regression\/traces)/;

/** These read the sources as text, or run a bundle in a realm in which no mutant is active. */
const EXCLUDED = /^test\/(?:tidy|lint|scripts|package|viewer|outside|readme\/site)/;

export function suitesOf(paths: readonly string[]): Suite[] {
  const files = paths.filter((path) => /^test\/.*\.test\.ts$/.test(path) && !EXCLUDED.test(path));
  const related = RELATED.flatMap((pattern) => files.filter((file) => pattern.test(file)));
  const golden = files.filter((file) => GOLDEN.test(file));
  const others = files.filter((file) => !related.includes(file) && !golden.includes(file));
  return [
    ...[...related, ...others].map((file): Suite => ({ file, tier: 'quick' })),
    ...related.map((file): Suite => ({ file, tier: 'slow' })),
    ...golden.map((file): Suite => ({ file, tier: 'quick' })),
  ];
}

/**
 * Which tests each command runs. The path of a file decides, so a new file needs no entry here
 * unless its subject is new. CONTRIBUTING.md describes the three sets.
 */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { withSlashes } from './paths.ts';
import { hasOnlySlowTests, hasSlowTests } from './tiers.ts';

/** A project of Vitest. One file can have both quick and slow tests. */
export type Tier = 'quick' | 'slow' | 'outside';

/**
 * The parts of the sets, which do not overlap. `vitest run --mode PART` runs one.
 * `npm test` is the first, `.ci/run` adds the next two, and `--all` adds the last.
 */
export const PARTS = ['core', 'other-quick', 'long', 'release'] as const;
export type Part = (typeof PARTS)[number];

/** `npm test` has the quick tests of these. Each entry is a folder or a file below `test/`. */
export const CORE: readonly string[] = [
  // The consensus simulator.
  'conformance/faults.test.ts',
  'draw/',
  'engine/',
  'faults/',
  'history/',
  'invariants/',
  'models/',
  'multi-paxos/',
  'pbft/',
  'property/',
  'raft/',
  'regression/',
  'shrink/',
  'trace/',
  // What the README shows, and what releases have saved.
  'readme/outputs.test.ts',
  'released/stored.test.ts',
  // Each other protocol, kind of node and entry point.
  'compiled/running.test.ts',
  'golden/',
  'pipeline/table/verdicts.test.ts',
];

/** Only `.ci/run --all` has these. Each entry is a folder or a file below `test/outside/`. */
export const RELEASE: readonly string[] = [
  // Third parties' packages.
  'frameworks/',
  'install/vitest.outside.ts',
  'liferaft.outside.ts',
  'packages/',
  'races.outside.ts',
  'services/',
  'sql/anomalies.outside.ts',
  'sql/libraries.outside.ts',
  'stand-ins/faults.outside.ts',
  'stand-ins/mail-and-s3.outside.ts',
  'try/jest.outside.ts',
  'try/services.outside.ts',
  // Their languages.
  'compiled/',
  'exceptions.outside.ts',
  'go-raft.outside.ts',
  'hashicorp-raft.outside.ts',
  'inside/',
  'languages/nodes.outside.ts',
  'languages/selects.outside.ts',
  'languages/threads.outside.ts',
  'report-lines.outside.ts',
  // Their servers and tools.
  'compose.outside.ts',
  'error-reply/http.outside.ts',
  'servers/adapters.outside.ts',
  'servers/databases.outside.ts',
  'stand-ins/deadlines.outside.ts',
  'viewer/firefox.outside.ts',
  // Windows and Arm, under emulation.
  'platforms/',
  // Campaigns on several workers and machines. test/campaign has those in one process.
  'campaign/',
  // Searches for planted bugs in programs and servers, and the bench of held-out mutants.
  'disk/races.outside.ts',
  'held-out.outside.ts',
  'languages/failpoints.outside.ts',
  'maelstrom.outside.ts',
  'real-node/second-opinion.outside.ts',
  'servers/abilities.outside.ts',
  'servers/form.outside.ts',
  'try/checks.outside.ts',
  // The long sessions in the browser.
  'viewer/challenge.outside.ts',
  'viewer/lesson-page.outside.ts',
  'viewer/queries.outside.ts',
  'viewer/stage.outside.ts',
  'viewer/written.outside.ts',
  // The galleries.
  'credited/',
  'gallery.outside.ts',
  'servers/etcd.outside.ts',
  'servers/gallery.outside.ts',
  'servers/nats.outside.ts',
  // The journeys, other than those of the README, fast-check and classes.
  'contributing.outside.ts',
  'course/',
  'debugging.outside.ts',
  'guide/',
  'help/',
  'install/action.outside.ts',
  'install/first-minutes.outside.ts',
  'install/site.outside.ts',
  'install/ways-in.outside.ts',
  'sql/guide.outside.ts',
  'try/try.outside.ts',
  'viewer/course.outside.ts',
  'viewer/show-me.outside.ts',
];

/** `schism init` copies this long test into projects, so it cannot import `slow`. */
const LONG_EXAMPLE = 'test/examples/lock.test.ts';

const root = join(import.meta.dirname, '../..');

function tiersOf(path: string): Tier[] {
  if (path.endsWith('.outside.ts') || path === LONG_EXAMPLE) return ['outside'];
  if (!path.endsWith('.test.ts')) return [];
  if (hasOnlySlowTests(join(root, path))) return ['slow'];
  return hasSlowTests(join(root, path)) ? ['quick', 'slow'] : ['quick'];
}

/** The part that has a file's tests of one tier. `path` begins with `test/`. */
export function partOf(path: string, tier: Tier): Part {
  const isIn = (folder: string, entries: readonly string[]): boolean =>
    entries.some((entry) => path.startsWith(folder + entry));
  if (tier === 'quick') return isIn('test/', CORE) ? 'core' : 'other-quick';
  return isIn('test/outside/', RELEASE) ? 'release' : 'long';
}

/** Vitest's default mode, and those in which other tools read its configuration. */
const WHOLE_MODES = ['test', 'development', 'production'];

/** The files of each tier in the part that `mode` names, or in all parts. */
export function filesOf(mode: string): Record<Tier, string[]> {
  const isWhole = WHOLE_MODES.includes(mode);
  if (!isWhole && !PARTS.includes(mode as Part)) {
    throw new Error(`--mode ${mode} names no part of the tests; use ${PARTS.join(', ')}`);
  }
  const files: Record<Tier, string[]> = { quick: [], slow: [], outside: [] };
  for (const name of readdirSync(join(root, 'test'), { recursive: true, encoding: 'utf8' })) {
    const path = `test/${withSlashes(name)}`;
    for (const tier of tiersOf(path)) {
      if (isWhole || mode === partOf(path, tier)) files[tier].push(path);
    }
  }
  return files;
}

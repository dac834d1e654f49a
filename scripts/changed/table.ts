/**
 * Which tests a change needs. Imports cannot tell, because one entry point reaches most of the
 * source. A key is a folder or a file, and the longest key that begins a path is its row. Each
 * value is a folder or a file below `test/`.
 */

/** Any change needs these. */
export const ALWAYS: readonly string[] = ['tidy/', 'tidy.test.ts', 'scripts/changed.test.ts'];

/** The folders of the source. */
export const SOURCES: readonly string[] = ['sim/', 'protocols/', 'invariants/'];

/** A change of the source also needs these, which compare runs and outputs with stored ones. */
export const GOLDEN: readonly string[] = ['golden/', 'readme/outputs.test.ts', 'regression/'];

const MANUAL = ['readme/'];
const TOOLING = ['scripts/', 'package/'];
const ENTRY_POINTS = 'pipeline/table/verdicts.test.ts';

export const TESTS: Readonly<Record<string, readonly string[]>> = {
  'sim/advisor/': ['advisor/'],
  'sim/api/': ['package/', 'own-protocol/', 'outside/install/package.outside.ts'],
  'sim/classes/': ['classes/'],
  'sim/cli/': ['cli/', 'readme/'],
  'sim/cli/campaign/': ['campaign/', 'outside/campaign/'],
  'sim/cli/try/': ['try/', 'readme/'],
  'sim/compiled/': ['compiled/'],
  'sim/engine/': ['engine/', 'models/', 'conformance/', 'simulator-bugs/'],
  'sim/evidence/': ['pipeline/evidence/', 'reasons/'],
  'sim/faults/': ['faults/', 'models/', 'conformance/'],
  'sim/frontends/action/': ['outside/install/action.outside.ts'],
  'sim/frontends/advice/': ['advisor/'],
  'sim/frontends/campaign/': ['campaign/', 'outside/campaign/'],
  'sim/frontends/property/': ['property/', ENTRY_POINTS],
  'sim/frontends/simulate/': ['simulate/', ENTRY_POINTS],
  'sim/frontends/try/': ['try/', 'outside/try/'],
  'sim/frontends/vitest/': ['vitest/', 'outside/install/vitest.outside.ts'],
  'sim/history/': ['history/', 'common/'],
  'sim/index.ts': ['package/', 'outside/install/package.outside.ts'],
  'sim/load/': ['own-protocol/', 'scenario/', 'cli/'],
  'sim/pipeline/': ['pipeline/'],
  'sim/play/': ['shrink/', 'pipeline/table/'],
  'sim/programs/cluster/': ['programs/', 'simulate/'],
  'sim/programs/compose/': ['compose/'],
  'sim/programs/linux/': ['linux/', 'outside/linux.outside.ts', 'outside/languages/'],
  'sim/programs/machine/': ['programs/', 'models/'],
  'sim/programs/maelstrom/': ['maelstrom/', 'outside/maelstrom.outside.ts'],
  'sim/programs/node/': ['programs/', 'outside/real-node/'],
  'sim/programs/replicas/': ['programs/replicas/'],
  'sim/programs/stand-ins/': ['programs/stand-ins/', 'outside/postgres/', 'outside/redis/'],
  'sim/programs/story/': ['programs/', 'story/'],
  'sim/programs/wire/': ['programs/'],
  'sim/progress/': ['progress/', 'invariants/'],
  'sim/reasons/': ['reasons/', 'pipeline/table/reasons.test.ts'],
  'sim/report/': ['story/', 'study/', 'pipeline/markdown-report.test.ts'],
  'sim/report/viewer/': ['viewer/', 'outside/viewer/'],
  'sim/rules/': ['rules/'],
  'sim/scenario/': ['scenario/', 'spec/', 'draw/'],
  'sim/search/': ['search/', 'property/'],
  'sim/shrink/': ['shrink/'],
  'sim/support/': ['cli/', 'package/', 'threads/', 'scenario/'],
  'sim/trace/': ['trace/', 'metrics/', 'released/'],

  'protocols/broadcast/': ['small-protocols/', 'conformance/'],
  'protocols/chain-replication/': ['chain-replication/', 'conformance/'],
  'protocols/common/': ['common/', 'conformance/', 'raft/', 'multi-paxos/', 'pbft/'],
  'protocols/conflict-resolution/': ['conflict-resolution/', 'conformance/'],
  'protocols/consistent-cut/': ['small-protocols/', 'conformance/'],
  'protocols/entries.generated.ts': ['conformance/'],
  'protocols/multi-paxos/': ['multi-paxos/', 'models/', 'conformance/'],
  'protocols/overload/': ['small-protocols/', 'conformance/'],
  'protocols/panels.generated.ts': ['viewer/'],
  'protocols/partitioning/': ['partitioning/', 'conformance/'],
  'protocols/pbft/': ['pbft/', 'models/', 'conformance/'],
  'protocols/quorum-register/': ['quorum-register/', 'conformance/'],
  'protocols/raft/': ['raft/', 'models/', 'conformance/'],
  'protocols/replication/': ['replication/', 'conformance/'],
  'protocols/transactions/': ['transactions/', 'conformance/'],
  'protocols/two-generals/': ['small-protocols/', 'conformance/'],
  'protocols/unique-ids/': ['small-protocols/', 'conformance/'],

  'invariants/': ['invariants/', 'notes/', 'progress/'],
  'invariants/history/': ['history/'],
  'invariants/raft/': ['invariants/', 'raft/'],
  'invariants/voting/': ['invariants/', 'classes/'],

  'docs/': MANUAL,
  'skills/': MANUAL,
  LICENSE: ['package/'],
  'action.yml': ['outside/install/action.outside.ts'],
  'scenarios/': ['scenario/', 'spec/', 'readme/'],
  'scenarios/lessons/': ['viewer/', 'released/lesson-links.test.ts'],
  'scenarios/studies/': ['study/'],
  'schema/': ['scenario/schema.test.ts'],
  'traces/': ['regression/'],

  '.ci/': ['scripts/'],
  '.gitattributes': [],
  '.gitignore': [],
  '.oxfmtrc.json': [],
  '.oxlintrc.json': ['lint.test.ts'],
  'knip.json': [],
  'package.json': TOOLING,
  'package-lock.json': TOOLING,
  'scripts/': TOOLING,
  'scripts/lint/': ['lint.test.ts'],
  'scripts/reference/': MANUAL,
  'scripts/site/': MANUAL,
  'tsconfig.base.json': TOOLING,
  'tsconfig.json': TOOLING,
  'vitest.config.ts': ['scripts/'],

  // Folders of `test/` without tests. The tests that import a changed file run too.
  'test/bench/': [],
  'test/helpers/': ['scripts/'],
  'test/outside/fresh-helpers.ts': ['outside/phases.outside.ts'],
  'test/outside/go-raft/': ['outside/go-raft.outside.ts'],
  'test/outside/setup.ts': ['outside/install/package.outside.ts'],
  'test/soak/': ['draw/'],
};

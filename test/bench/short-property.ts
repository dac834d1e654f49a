/** How many seeds of a short property find the classic bugs of Raft, on three nodes. */
import * as fc from 'fast-check';
import { raftProperties } from '../../invariants/index.ts';
import { mutatedRaft } from '../../protocols/raft/mutants/index.ts';
import { schedules, subject, type Schedule } from '../../sim/frontends/property/index.ts';
import type { Subject } from '../../sim/load/run/index.ts';
import type { Row } from './table.ts';

const SEEDS = 20;
const MUTANTS = ['vote-not-persisted', 'term-not-persisted', 'stale-vote-reply', 'commit-old-term'];
const CLASS_BUGS = ['vote-not-stored', 'old-vote-counts', 'commits-old-term'];
const cluster = { cluster_config: { nodes: 3 } };

interface Form {
  readonly bugs: readonly string[];
  readonly open: (bug: string) => Subject;
}

const FORMS: Readonly<Record<string, Form>> = {
  mutant: {
    bugs: MUTANTS,
    open: (bug) => subject({ ...cluster, protocol: 'raft', mutants: [bug] }),
  },
  module: {
    bugs: MUTANTS,
    open: (bug) => subject({ ...cluster, protocol: './raft.ts' }, { protocol: mutatedRaft([bug]) }),
  },
  class: {
    bugs: CLASS_BUGS,
    open: (bug) =>
      subject({ ...cluster, protocol: './test/corpus/call-raft/node.ts', options: { bug } }),
  },
};

const QUESTIONS = [
  { asked: 'any invariant', numRuns: 20, atLeast: 19, holds: (run: Schedule) => run.holds() },
  {
    asked: 'the five',
    numRuns: 100,
    atLeast: 18,
    holds: (run: Schedule) => raftProperties.every(({ id }) => run.holds(id)),
  },
];

export function shortPropertyBench(flags: {
  readonly columns?: string;
  readonly seed?: string;
}): object {
  const seeds = Array.from({ length: SEEDS }, (_, i) => Number(flags.seed ?? 1) + i);
  const goals: Row[] = [];
  for (const [form, { bugs, open }] of Object.entries(FORMS)) {
    if (flags.columns?.split(',').includes(form) === false) continue;
    for (const bug of bugs) {
      const runs = schedules(open(bug));
      for (const { asked, numRuns, atLeast, holds } of QUESTIONS) {
        const property = fc.property(runs, holds);
        const failing = seeds.filter(
          (seed) => fc.check(property, { seed, numRuns, endOnFailure: true }).failed,
        );
        const what = `${form} ${bug}, ${asked}: seeds of ${SEEDS} that fail in ${numRuns} runs`;
        console.error(`${what}: ${failing.length}`);
        goals.push({ what, measured: failing.length, goal: { atLeast }, baseline: '' });
      }
    }
  }
  return { goals };
}

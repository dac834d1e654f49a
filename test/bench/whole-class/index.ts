/** Turns off each bug that the guide's test finds in a class, and counts those that are left. */
import { BLIND_PAXOS_BUGS, BLIND_PBFT_BUGS } from './blind-bugs.ts';
import { PAXOS_BUGS, RAFT_BUGS } from './bugs.ts';
import { eachAlone, type Edit } from './edited.ts';
import {
  culprit,
  type Failure,
  failsAgain,
  type Guide,
  guideOf,
  type Library,
  runTest,
} from './guide.ts';

const BUGS: Record<Library, Record<string, { readonly holder: string }>> = {
  raft: RAFT_BUGS,
  paxos: PAXOS_BUGS,
  pbft: {},
};

const EDITS: Record<Library, Record<string, Edit>> = {
  raft: {},
  paxos: BLIND_PAXOS_BUGS,
  pbft: BLIND_PBFT_BUGS,
};

interface Flags {
  readonly only?: string;
  readonly columns?: string;
  readonly seed?: string;
  readonly runs?: string;
  readonly against?: string;
  readonly print?: boolean;
}

export async function wholeClassBench(flags: Flags): Promise<object> {
  const {
    only = 'raft,paxos,pbft',
    columns = 'bugs,edits,correct',
    against,
    print = false,
  } = flags;
  const names = only.split(',');
  const seed = Number(flags.seed ?? 1);
  const results: Record<string, object> = {};
  for (const library of ['raft', 'paxos', 'pbft'] as const) {
    const isChosen = (bug: string): boolean => names.includes(library) || names.includes(bug);
    const bugs = Object.keys(BUGS[library]).filter(isChosen);
    const edits = Object.entries(EDITS[library]).filter(([bug]) => isChosen(bug));
    if (bugs.length + edits.length === 0) continue;
    const taught = await guideOf(library, seed, against);
    const guide = { ...taught, numRuns: Number(flags.runs ?? taught.numRuns) };
    if (columns.includes('bugs') && bugs.length > 0) {
      const { found, left, pass } = untilGreen(guide, bugs, print);
      const named = left.filter((bug) => pass.includes(` ${BUGS[library][bug]?.holder} (`));
      results[library] = { found, left, named, pass };
    }
    if (columns.includes('edits') && edits.length > 0) {
      results[`edited ${library}`] = eachAlone(guide, edits, print);
    }
    if (columns.includes('correct')) results[`correct ${library}`] = runTest(guide, []);
  }
  return results;
}

function untilGreen(
  guide: Guide,
  left: string[],
  print: boolean,
): { found: string[]; left: string[]; pass: string } {
  const found: string[] = [];
  for (;;) {
    const { failure, printed } = runTest(guide, left);
    if (print) console.error(printed);
    if (failure === undefined) return { found, left, pass: printed };
    const { scenario, invariant, value } = failure;
    const suspects = neededFor(guide, failure, left);
    console.error(`value ${value + 1} violates ${invariant}, and needs ${suspects.join(', ')}`);
    const alone = culprit(guide, failure, suspects);
    const bug = alone ?? suspects.at(-1);
    if (bug === undefined) throw new Error(`the class fails without any bug:\n${printed}`);
    const find = alone ?? `${bug} (or ${suspects.slice(0, -1).join(' or ')})`;
    console.error(`turning off ${find}`);
    found.push(find);
    left = left.filter((other) => other !== bug);
    // The size that has just failed goes first, which saves passes of the other.
    guide = { ...guide, scenarios: [...new Set([scenario, ...guide.scenarios])] };
  }
}

/** Turns off one bug after another, as long as the value still fails. */
function neededFor(guide: Guide, failure: Failure, bugs: readonly string[]): readonly string[] {
  if (!failsAgain(guide, failure, bugs)) throw new Error('the failing value does not fail again');
  for (const bug of bugs) {
    const others = bugs.filter((other) => other !== bug);
    if (failsAgain(guide, failure, others)) bugs = others;
  }
  return bugs;
}

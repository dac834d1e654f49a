/** The quorum check: cluster size against f, quorum sizes, and the copies of committed entries. */
import { brokenRules, factsOf, PROGRAMS } from '../../../scenario/index.ts';
import { calculateQuorum } from '../../../advisor/index.ts';
import type { Cause } from './cause.ts';
import {
  withMoreMembers,
  withMoreNodes,
  withoutMutants,
  withQuorums,
  type Change,
} from './changes.ts';
import { remedyOf } from './fixes.ts';
import {
  finding,
  plural,
  read,
  seen,
  type Evidence,
  type Finding,
  type Remedy,
} from './finding.ts';
import { groupOf, quorumsOf } from './groups.ts';
import {
  summarizeOutcome,
  describeOutcome,
  type VariantRun,
  type VariantRunner,
} from './variant-runner.ts';

/** Protocols that decide by a majority of their nodes. */
const byMajority = ['raft', 'multi-paxos'];

export function quorum(runner: VariantRunner, { fixes, finalFix }: Cause): Finding {
  const { original, scenario, entry } = runner;
  if (scenario.protocol === PROGRAMS) {
    const text =
      'the simulator cannot see the quorums of programs, so write a rule to check their results';
    return finding('quorum', QUESTION, 'does not apply', [read(text)]);
  }
  const subject = { scenario, entry, monitor: original.monitor };
  const size = sizeOf(runner);
  const quorums = quorumsOf(entry, scenario);
  const { members, what } = groupOf(entry, scenario);
  const evidence: Evidence[] = [...size.evidence];
  if (quorums !== null) {
    const [one, other] = quorums.names.map((name, i) => `${name} ${quorums.sizes[i]}`);
    const intersect = quorums.intersect ? 'always intersect' : 'may not intersect';
    const group = what === 'nodes' ? members : `${members} ${what}`;
    evidence.push(read(`${one} and ${other} of ${group} ${intersect}`));
  }
  const copies = copiesOf(runner, original);
  if (copies !== null) evidence.push(seen(copies.text));
  const changes: Change[] = [
    ...(size.isWrong ? [...withMoreNodes(subject), ...withMoreMembers(subject)] : []),
    ...withQuorums(subject),
    ...(copies?.areFew === true ? withoutMutants(subject) : []),
  ];
  const quorumFixes = fixes.filter(({ change }) => ['size', 'quorum'].includes(change.about));
  const isWrong =
    size.isWrong ||
    quorums?.intersect === false ||
    copies?.areFew === true ||
    quorumFixes.length > 0;
  if (!isWrong) {
    const { how, run } = controlOf(runner, finalFix);
    evidence.push(seen(`${how}: ${summarizeOutcome(run)}`));
    const isShown = run.held > 0 && run.violated === null;
    return finding('quorum', QUESTION, isShown ? 'yes' : 'unknown', evidence);
  }
  const remedies = quorumFixes.length > 0 ? quorumFixes.map(remedyOf) : remediesOf(runner, changes);
  return finding('quorum', QUESTION, 'no', evidence, remedies);
}

const QUESTION = 'Quorum size correct (n/2 + 1)?';

/**
 * Picks a run with the same quorums but without the bug. Another protocol would have other quorums.
 */
function controlOf(
  runner: VariantRunner,
  finalFix: Cause['finalFix'],
): { how: string; run: VariantRun } {
  const { original, scenario } = runner;
  if (finalFix === null) return { how: 'original run', run: original };
  if (finalFix.change.about !== 'protocol') {
    return { how: 'original run with the suggested fix', run: finalFix.run };
  }
  const rest = runner.invariantsOf(scenario).filter((id) => id !== original.violated);
  return {
    how: `original run, ignoring ${original.violated}`,
    run: runner.run(runner.withInvariants(scenario, rest)),
  };
}

/** Checks the group size against the declared f and the Byzantine nodes seen in the run. */
function sizeOf({ scenario, entry, original }: VariantRunner) {
  const { failureTolerance, byzantine } = factsOf(scenario);
  const { members, what } = groupOf(entry, scenario);
  const written = scenario.cluster_config.failure_tolerance;
  const most = Math.floor((members - 1) / (byzantine ? 3 : 2));
  const byzantineCount = original.monitor.byzantine.size;
  const failures = Math.max(written ?? Math.min(most, failureTolerance), byzantineCount);
  const broken = brokenRules({ nodes: members, failures, byzantine });
  if (broken.length === 0) {
    const majority = calculateQuorum(members);
    const text = `${members} ${what} tolerate f = ${failures}; n/2 + 1 is ${majority}`;
    return { isWrong: false, evidence: [read(text)] };
  }
  const evidence: Evidence[] = broken.map(({ sentence }) => read(sentence));
  if (what !== 'nodes') evidence.push(read(`only the ${members} ${what} count towards a quorum`));
  if (byzantineCount > 0) {
    const names = [...original.monitor.byzantine].join(' and ');
    evidence.push(seen(`${names} sent Byzantine messages in the original run`));
  }
  return { isWrong: true, evidence };
}

/** Reports how many nodes held each entry when it was committed, and whether that is too few. */
function copiesOf({ scenario, entry }: VariantRunner, { monitor }: VariantRun) {
  const { fewestCopies, decided, hasElectorates } = monitor;
  if (decided === 0 || fewestCopies === Infinity || hasElectorates) return null;
  const { nodes } = scenario.cluster_config;
  const isFlexible = quorumsOf(entry, scenario)?.names.some((name) => name in scenario.options);
  const areFew =
    byMajority.includes(entry.name) && isFlexible !== true && fewestCopies < calculateQuorum(nodes);
  const text =
    `every committed entry (${plural(decided, 'log position')}) was on at least ${fewestCopies} ` +
    `of ${nodes} nodes when it was committed`;
  return { areFew, text };
}

/** Tries each change, and drops those whose run still fails. */
function remediesOf(runner: VariantRunner, changes: readonly Change[]): Remedy[] {
  return changes.flatMap(({ text, scenario }) => {
    const run = runner.run(scenario);
    const copies = copiesOf(runner, run);
    // If the change makes a Byzantine step impossible, the run proves nothing about tolerating it.
    const isScheduleBroken = run.missed.length > 0 && runner.original.monitor.byzantine.size > 0;
    if (run.violated !== null || copies?.areFew === true || isScheduleBroken) return [];
    return [{ change: text, outcome: describeOutcome(run) }];
  });
}

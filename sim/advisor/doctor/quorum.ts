/** Quorum size correct? By the rules, by the options, and by counting copies of what is decided. */
import { brokenRules, factsOf, PROGRAMS } from '../../scenario/index.ts';
import { calculateQuorum } from '../cluster.ts';
import type { Cause } from './cause.ts';
import {
  withMoreMembers,
  withMoreNodes,
  withoutMutants,
  withQuorums,
  type Change,
} from './changes.ts';
import { remedyOf } from './cures.ts';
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
import { endOf, heldTo, outcomeOf, type Examined, type Patient } from './patient.ts';

/** Protocols that decide by a majority of their nodes. */
const byMajority = ['raft', 'multi-paxos'];

export function quorum(patient: Patient, { cures, well }: Cause): Finding {
  const { own, scenario, entry } = patient;
  if (scenario.protocol === PROGRAMS) {
    const text =
      'programs agree, if at all, in ways of their own: rules can judge what comes of it';
    return finding('quorum', QUESTION, 'does not apply', [read(text)]);
  }
  const subject = { scenario, entry, watch: own.watch };
  const size = sizeOf(patient);
  const quorums = quorumsOf(entry, scenario);
  const { members, what } = groupOf(entry, scenario);
  const evidence: Evidence[] = [...size.evidence];
  if (quorums !== null) {
    const [one, other] = quorums.names.map((name, i) => `${name} ${quorums.sizes[i]}`);
    const meet = quorums.meet ? 'always meet' : 'need not meet';
    const group = what === 'nodes' ? members : `${members} ${what}`;
    evidence.push(read(`${one} and ${other} of ${group} ${meet}`));
  }
  const copies = copiesOf(patient, own);
  if (copies !== null) evidence.push(seen(copies.text));
  const changes: Change[] = [
    ...(size.isWrong ? [...withMoreNodes(subject), ...withMoreMembers(subject)] : []),
    ...withQuorums(subject),
    ...(copies?.areFew === true ? withoutMutants(subject) : []),
  ];
  const cured = cures.filter(({ change }) => ['size', 'quorum'].includes(change.about));
  const isWrong =
    size.isWrong || quorums?.meet === false || copies?.areFew === true || cured.length > 0;
  if (!isWrong) {
    const { how, run } = controlOf(patient, well);
    evidence.push(seen(`${how}: ${endOf(run)}`));
    const isShown = run.held > 0 && run.violated === null;
    return finding('quorum', QUESTION, isShown ? 'yes' : 'unknown', evidence);
  }
  const remedies = cured.length > 0 ? cured.map(remedyOf) : remediesOf(patient, changes);
  return finding('quorum', QUESTION, 'no', evidence, remedies);
}

const QUESTION = 'Quorum size correct (n/2 + 1)?';

/** A run with the same quorums and without the error. Another protocol has other quorums. */
function controlOf(patient: Patient, well: Cause['well']): { how: string; run: Examined } {
  const { own, scenario } = patient;
  if (well === null) return { how: 'its own run', run: own };
  if (well.change.about !== 'protocol') {
    return { how: `its own run with ${well.change.culprit} changed`, run: well.run };
  }
  const rest = patient.invariantsOf(scenario).filter((id) => id !== own.violated);
  return {
    how: `its own run, apart from ${own.violated}`,
    run: patient.run(heldTo(scenario, rest)),
  };
}

/** Whether so many nodes survive what is written down, and what the scenario does to them. */
function sizeOf({ scenario, entry, own }: Patient) {
  const { failureTolerance, byzantine } = factsOf(scenario);
  const { members, what } = groupOf(entry, scenario);
  const written = scenario.cluster_config.failure_tolerance;
  const most = Math.floor((members - 1) / (byzantine ? 3 : 2));
  const liars = own.watch.liars.size;
  const failures = Math.max(written ?? Math.min(most, failureTolerance), liars);
  const broken = brokenRules({ nodes: members, failures, byzantine });
  if (broken.length === 0) {
    const majority = calculateQuorum(members);
    const text = `${members} ${what} tolerate f = ${failures}; n/2 + 1 is ${majority}`;
    return { isWrong: false, evidence: [read(text)] };
  }
  const evidence: Evidence[] = broken.map(({ sentence }) => read(sentence));
  if (what !== 'nodes')
    evidence.push(read(`there are ${members} ${what}: the others do not count`));
  if (liars > 0) evidence.push(seen(`${[...own.watch.liars].join(' and ')} lied in its own run`));
  return { isWrong: true, evidence };
}

/** On how many nodes decisions were, where a majority has to have them. */
function copiesOf({ scenario, entry }: Patient, { watch }: Examined) {
  const { fewestCopies, decided, hasElectorates } = watch;
  if (decided === 0 || fewestCopies === Infinity || hasElectorates) return null;
  const { nodes } = scenario.cluster_config;
  const isFlexible = quorumsOf(entry, scenario)?.names.some((name) => name in scenario.options);
  const areFew =
    byMajority.includes(entry.name) && isFlexible !== true && fewestCopies < calculateQuorum(nodes);
  const text =
    `what was decided (${plural(decided, 'position')}) was in the logs of at least ` +
    `${fewestCopies} of ${nodes} nodes when a node first knew of it`;
  return { areFew, text };
}

/** Each change with a run of the scenario that has it; one that still fails is no remedy. */
function remediesOf(patient: Patient, changes: readonly Change[]): Remedy[] {
  return changes.flatMap(({ text, scenario }) => {
    const run = patient.run(scenario);
    const copies = copiesOf(patient, run);
    // Where a liar's message is not even sent any more, nothing is shown about liars.
    const isSpoilt = run.missed.length > 0 && patient.own.watch.liars.size > 0;
    if (run.violated !== null || copies?.areFew === true || isSpoilt) return [];
    return [{ change: text, outcome: outcomeOf(run) }];
  });
}

/**
 * The paper's rules for what a replica may accept. A replica that breaks one is reported at that
 * step, long before a Byzantine node could turn it into a disagreement.
 */
import { placeIn } from '../../common/index.ts';
import { nodeIdOf, notStored, syncedBy } from '../../../invariants/index.ts';
import type { Finding, Invariant, Warning, World } from '../../../sim/engine/index.ts';
import type { Slot } from '../message-log.ts';
import type { Batch, OrderHeader, ViewChange, Vote } from '../messages.ts';
import type { CertifiedCheckpoint, PbftState } from '../state.ts';
import { checkpointProblem, committedProblem, firstProblem, newViewProblem } from './evidence.ts';
import { orderProblem, preparedProblem, proofProblem, viewChangeProblem } from './evidence.ts';
import { voteProblem, type Problem } from './evidence.ts';
import { faultsOf, isSameBatch, knowledgeOf } from './replicas.ts';
import { pbftInvariant, type Change, type Checker } from './watch.ts';

function rule(id: string, title: string, section: string, hooks: Omit<Checker, 'fork'>): Invariant {
  const checker: Checker = { ...hooks, fork: () => checker };
  const source = `Castro and Liskov 1999, ${section}`;
  return pbftInvariant({ id: `pbft/${id}`, title, source, isEarlyWarning: true }, () => checker);
}

function finding({ world, node }: Change, does: string, problem: Problem): Finding | null {
  if (problem === null) return null;
  const name = nodeIdOf(world, node);
  const message = `${name} ${does} ${problem}`;
  return { message, facts: [{ text: message, node: name, event: world.eventIndex }] };
}

function hasOtherBatch(
  { world }: Change,
  { sequence, digest }: OrderHeader,
  batch: Batch,
): boolean {
  return world.correctNodes.some((replica) => {
    const slot = knowledgeOf(replica).slots?.get(sequence);
    return slot?.prePrepare?.digest === digest && !isSameBatch(slot.batch ?? batch, batch);
  });
}

function prePrepareProblem(change: Change, slot: Slot, old: Slot | null): Problem {
  const { prePrepare, batch } = slot;
  if (prePrepare === null) return null;
  if (batch !== null && batch !== old?.batch && hasOtherBatch(change, prePrepare, batch)) {
    return (
      `requests for ${slot.sequence} that differ from a correct replica's under ` +
      'the same digest'
    );
  }
  // A replica that restarts reads pre-prepares of earlier views from its disk.
  if (prePrepare === old?.prePrepare || change.before === null) return null;
  const { view, isActive } = change.state;
  if (!isActive) return 'a pre-prepare during a view change';
  if (prePrepare.view !== view) return `a pre-prepare of view ${prePrepare.view} in view ${view}`;
  return orderProblem(change.world, prePrepare);
}

function votesProblem(
  change: Change,
  type: Vote['type'],
  votes: readonly Vote[],
  known: readonly Vote[] = [],
): Problem {
  if (votes === known) return null;
  // Votes are appended, so the common start needs no search.
  let same = 0;
  while (same < known.length && votes[same] === known[same]) same++;
  return firstProblem(votes.slice(same), (vote) => {
    if (known.includes(vote)) return null;
    const isSecond = (other: Vote) => other.replica === vote.replica && other.view === vote.view;
    if (votes.filter(isSecond).length > 1) return `two ${type} messages from ${vote.replica}`;
    return voteProblem(change.world, vote, type) ?? unwrittenVoteProblem(change, vote);
  });
}

/** Whether the sender could, after a restart, sign another digest at the same number. */
function isUnwritten({ world, state }: Change, { replica, view, sequence }: OrderHeader): boolean {
  if (replica === state.self || world.isByzantine(placeIn(world.nodeIds, replica))) return false;
  const disk = syncedBy<PbftState>(world, replica);
  if (disk === null || (disk.view ?? 0) > view || (disk.stable?.sequence ?? 0) >= sequence) {
    return false;
  }
  return disk.slots?.get(sequence)?.prePrepare?.view !== view;
}

function unwrittenVoteProblem(change: Change, vote: Vote): Problem {
  if (!isUnwritten(change, vote)) return null;
  const { type, replica, sequence } = vote;
  return `a ${type} for ${sequence} from ${replica}, whose disk lacks the pre-prepare`;
}

function unwrittenOrderProblem(change: Change, { prePrepare }: Slot, old: Slot | null): Problem {
  if (prePrepare === null || prePrepare === old?.prePrepare || change.before === null) return null;
  if (!isUnwritten(change, prePrepare)) return null;
  return `a pre-prepare for ${prePrepare.sequence} that ${prePrepare.replica} has not stored`;
}

class PrePrepares implements Checker {
  suspicion: Warning | null = null;

  onSlot(change: Change, slot: Slot, old: Slot | null): Finding | null {
    const problem = prePrepareProblem(change, slot, old);
    if (problem !== null) return finding(change, 'accepts', problem);
    const unwritten = finding(change, 'accepts', unwrittenOrderProblem(change, slot, old));
    return notStored(change.world, this, unwritten);
  }

  fork(): Checker {
    const copy = new PrePrepares();
    copy.suspicion = this.suspicion;
    return copy;
  }
}

function quorumProblem({ world, before }: Change, slot: Slot, old: Slot | null): Problem {
  const { certificate, prePrepare, isPrepared, isCommitted, commits } = slot;
  const isNew = certificate !== null && certificate !== old?.certificate;
  const problem = isNew ? preparedProblem(world, certificate) : null;
  if (problem !== null || !isCommitted || old?.isCommitted === true) return problem;
  // On disk, commits for a later view may have replaced the original ones.
  if (before === null) return null;
  if (!isPrepared || prePrepare === null) return 'commits although it is not prepared';
  return committedProblem(world, prePrepare, commits);
}

function certifiedProblem({ world }: Change, certified: CertifiedCheckpoint): Problem {
  const { sequence, digest, proof } = certified;
  return proofProblem(
    world,
    sequence,
    proof.filter((vote) => vote.digest === digest),
  );
}

/** A timeout advances a replica by one view. Skipping views needs f + 1 other replicas. */
function viewProblem({ world, state, before }: Change): Problem {
  const { view, isActive, viewChanges, self } = state;
  if (before === null) return null;
  if (view < before.view) return `view ${view} after view ${before.view}`;
  if (isActive || view === before.view + 1) return null;
  if (view === before.view) return `view ${view} a second time`;
  const others = viewChanges.filter((one) => one.replica !== self && one.view >= view).length;
  return others > faultsOf(world) ? null : `view ${view}, which only ${others} others ask for`;
}

/** A restart would take the sender back to a view that it has promised to leave. */
function unwrittenProblem({ world, node }: Change, { replica, view }: ViewChange): Problem {
  const sender = (world as World).nodes[placeIn(world.nodeIds, replica)];
  if (sender === undefined || sender.index === node || world.isByzantine(sender.index)) return null;
  // Once it has stopped, a fault of its disk may be the cause.
  if (sender.incarnation > 0 || sender.state === null) return null;
  const disk: Partial<PbftState> | null = sender.disk.content;
  const written = disk?.view ?? 0;
  if (written >= view || (sender.state as PbftState).view < view) return null;
  return `a VIEW-CHANGE for view ${view} from ${replica}, whose disk still has view ${written}`;
}

export const acceptanceRules: readonly Invariant[] = [
  pbftInvariant(
    {
      id: 'pbft/pre-prepare-valid',
      title:
        'a correct replica accepts only signed pre-prepares of its view that match their ' +
        'requests, and that a correct primary has stored',
      source: 'Castro and Liskov 1999, §4.2',
      isEarlyWarning: true,
    },
    () => new PrePrepares(),
  ),
  rule('votes-valid', 'a correct replica keeps only signed votes, one per replica', '§4.2', {
    onSlot(change, { prepares, commits }, old) {
      const problem =
        votesProblem(change, 'Prepare', prepares, old?.prepares) ??
        votesProblem(change, 'Commit', commits, old?.commits);
      return finding(change, 'accepts', problem);
    },
  }),
  rule(
    'quorums-complete',
    'a correct replica prepares with 2f matching prepares, and commits with 2f + 1 commits',
    '§4.2: prepared and committed-local',
    {
      onSlot: (change, slot, old) =>
        finding(change, `decides ${slot.sequence} with`, quorumProblem(change, slot, old)),
    },
  ),
  rule(
    'checkpoint-proven',
    'a correct replica trusts a checkpoint only with 2f + 1 matching, signed messages',
    '§4.3',
    {
      onStable: (change, stable) => finding(change, 'trusts', certifiedProblem(change, stable)),
      onTarget: (change, target) => finding(change, 'trusts', certifiedProblem(change, target)),
      onCheckpointVote: (change, vote) =>
        finding(change, 'accepts', checkpointProblem(change.world, vote)),
    },
  ),
  rule(
    'view-change-valid',
    'a correct replica accepts only VIEW-CHANGE and NEW-VIEW messages with valid evidence',
    '§4.4',
    {
      onViewChange: (change, message) =>
        finding(change, 'accepts', viewChangeProblem(change.world, message)),
      onView(change) {
        const { isActive, newView } = change.state;
        if (!isActive || newView === null) return null;
        return finding(change, 'begins a view with', newViewProblem(change.world, newView));
      },
    },
  ),
  rule(
    'views-ascend',
    "a correct replica's view only increases, and by one unless f + 1 others ask for more",
    '§4.4 and §4.5.2',
    {
      onView: (change) => finding(change, 'changes to', viewProblem(change)),
      onViewChange: (change, message) =>
        finding(change, 'receives', unwrittenProblem(change, message)),
    },
  ),
];

/**
 * What makes a signed message or a certificate valid: Castro and Liskov, §4.2 to §4.4. This is
 * written independently of the replica's own checks, so that a bug in those does not hide here.
 * Each function returns what is wrong, or null.
 */
import type { NodeId, Plain, Signature, WorldView } from '../../../sim/engine/index.ts';
import type { Checkpoint, NewView, OrderHeader, PreparedCertificate } from '../messages.ts';
import type { ViewChange, Vote } from '../messages.ts';
import type { PbftOptions } from '../options.ts';
import { primaryIn, quorumOf } from './replicas.ts';

export type Problem = string | null;
type Signed = { readonly replica: NodeId; readonly signature: Signature };

/** The problem of the first item that has one. */
export function firstProblem<T>(items: readonly T[], check: (item: T) => Problem): Problem {
  for (const item of items) {
    const problem = check(item);
    if (problem !== null) return problem;
  }
  return null;
}

/** A signature covers the fields of `content` in their order, and then the signer's name. */
function unsigned(world: WorldView, what: string, message: Signed, content: object): Problem {
  const { replica, signature } = message;
  const payload = Object.assign(content, { replica }) as Plain;
  const isSigned = signature.signer === replica && world.isSigned(signature, payload);
  return isSigned ? null : `a ${what} that ${replica} has not signed`;
}

function tooFew(what: string, messages: readonly Signed[], needed: number): Problem {
  const { size } = new Set(messages.map(({ replica }) => replica));
  return size >= needed
    ? null
    : `${what} from ${size} distinct replicas, where ${needed} are required`;
}

export function orderProblem(world: WorldView, order: OrderHeader): Problem {
  const { view, sequence, digest, replica } = order;
  if (replica === primaryIn(world, view)) {
    return unsigned(world, 'pre-prepare', order, { view, sequence, digest });
  }
  return `a pre-prepare from ${replica}, which is not the primary of view ${view}`;
}

export function voteProblem(world: WorldView, vote: Vote, type: Vote['type']): Problem {
  if (vote.type !== type) return `a ${vote.type} in place of a ${type}`;
  const { view, sequence, digest } = vote;
  return unsigned(world, type, vote, { type, view, sequence, digest });
}

function isFor(vote: Vote, { view, sequence, digest }: OrderHeader): boolean {
  return vote.view === view && vote.sequence === sequence && vote.digest === digest;
}

/** Does not check signatures; the caller does. */
export function preparedProblem(world: WorldView, certificate: PreparedCertificate): Problem {
  const { prePrepare, prepares } = certificate;
  const counted = prepares.filter(
    (vote) => isFor(vote, prePrepare) && vote.replica !== prePrepare.replica,
  );
  return tooFew('matching prepares', counted, quorumOf(world) - 1);
}

export function committedProblem(
  world: WorldView,
  order: OrderHeader,
  commits: readonly Vote[],
): Problem {
  const counted = commits.filter((vote) => isFor(vote, order));
  return tooFew('matching commits', counted, quorumOf(world));
}

export function checkpointProblem(world: WorldView, vote: Checkpoint): Problem {
  if (vote.type !== 'Checkpoint') return `a ${String(vote.type)} in place of a checkpoint message`;
  const { type, sequence, digest } = vote;
  return unsigned(world, 'checkpoint message', vote, { type, sequence, digest });
}

export function proofProblem(
  world: WorldView,
  sequence: number,
  proof: readonly Checkpoint[],
): Problem {
  if (sequence === 0) return null;
  const same = proof.filter((one) => one.sequence === sequence && one.digest === proof[0]?.digest);
  return (
    tooFew(`matching checkpoint messages for ${sequence}`, same, quorumOf(world)) ??
    firstProblem(same, (vote) => checkpointProblem(world, vote))
  );
}

export function viewChangeProblem(world: WorldView, message: ViewChange): Problem {
  const { type, view, stable, proof, prepared } = message;
  const high = stable + (world.options as PbftOptions).windowSize;
  const certificateProblem = (certificate: PreparedCertificate): Problem => {
    const { prePrepare, prepares } = certificate;
    const { sequence } = prePrepare;
    if (prePrepare.view >= view) return `a certificate of view ${prePrepare.view}`;
    if (sequence <= stable || sequence > high) return `${sequence}, which is outside its window`;
    return (
      orderProblem(world, prePrepare) ??
      preparedProblem(world, certificate) ??
      firstProblem(prepares, (vote) => voteProblem(world, vote, 'Prepare'))
    );
  };
  const inside = proofProblem(world, stable, proof) ?? firstProblem(prepared, certificateProblem);
  if (inside !== null) return `a VIEW-CHANGE from ${message.replica} with ${inside}`;
  return unsigned(world, 'VIEW-CHANGE', message, { type, view, stable, proof, prepared });
}

/** `pbft/new-view-justified` separately checks that O follows from V. */
export function newViewProblem(world: WorldView, message: NewView): Problem {
  const { type, view, replica, viewChanges, prePrepares } = message;
  if (replica !== primaryIn(world, view))
    return `a NEW-VIEW from ${replica}, which is not the primary`;
  const plannedProblem = (order: OrderHeader): Problem =>
    order.view === view ? orderProblem(world, order) : `a pre-prepare of view ${order.view}`;
  return (
    unsigned(world, 'NEW-VIEW', message, { type, view, viewChanges, prePrepares }) ??
    firstProblem(viewChanges, (one) => viewChangeProblem(world, one)) ??
    firstProblem(prePrepares, plannedProblem)
  );
}

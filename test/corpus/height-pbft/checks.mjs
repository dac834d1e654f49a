/**
 * What makes a message valid, whatever state its receiver is in. A signed message is
 * `{ type, header, sender: { id, signature } }`, and the signature covers the header.
 */
import { createHash } from 'node:crypto';

export function hashOf({ height, request }) {
  return createHash('sha256').update(`${height} ${request}`).digest('hex').slice(0, 16);
}

/** The header of a pre-prepare, a prepare or a commit. */
export function headerOf(type, { height, view, hash }) {
  return { type, height, view, hash };
}

/** The proof of the latest view among some view-changes, if any has a proof. */
export function latestProof(viewChanges) {
  const proofs = viewChanges.flatMap(({ header }) => header.proof ?? []);
  return proofs.toSorted((a, b) => b.header.view - a.header.view)[0];
}

const isCount = (value) => Number.isSafeInteger(value) && value >= 0;
const isBlock = (block) => isCount(block?.height) && typeof block.request === 'string';
const areDistinct = (senders) => new Set(senders.map(({ id }) => id)).size === senders.length;

export class Checks {
  constructor({ members, verify, bugs }) {
    this.members = members;
    this.verify = verify;
    this.bugs = bugs;
    this.faults = Math.floor((members.length - 1) / 3);
    this.quorum = members.length - this.faults;
  }

  leaderOf(view) {
    return this.members[view % this.members.length];
  }

  hasHeader(type, header) {
    return header?.type === type && isCount(header.height) && isCount(header.view);
  }

  isSigned(header, sender) {
    return this.members.includes(sender?.id) && this.verify(sender.id, header, sender.signature);
  }

  /** A certificate keeps one header for all its signatures, so no other form of it is valid. */
  isVote(type, { header, sender }) {
    if (!this.hasHeader(type, header)) return false;
    const needsHash = type !== 'Commit' || !this.bugs.includes('commit-without-hash');
    if (needsHash && typeof header.hash !== 'string') return false;
    return this.isSigned(headerOf(type, header), sender);
  }

  isProposal(proposal) {
    if (!this.isVote('PrePrepare', proposal ?? {})) return false;
    return proposal.sender.id === this.leaderOf(proposal.header.view);
  }

  isBlockOf(header, block) {
    return isBlock(block) && hashOf(block) === header.hash;
  }

  isSignedByAll(header, senders, least) {
    if (!Array.isArray(senders) || senders.length < least) return false;
    return senders.every((sender) => this.isSigned(header, sender)) && areDistinct(senders);
  }

  /** A pre-prepare with the prepares of enough backups, from before the view-change `around`. */
  isProof(proof, around) {
    if (!this.isProposal(proof)) return false;
    const { header, sender, prepares } = proof;
    if (header.height !== around.height || header.view >= around.view) return false;
    if (!this.isSignedByAll(headerOf('Prepare', header), prepares, this.quorum - 1)) return false;
    return prepares.every(({ id }) => id !== sender.id);
  }

  /** The block lies outside the signed header, and a new-view quotes a view-change without it. */
  isPreparedBlock(proof, block) {
    if (block === undefined && this.bugs.includes('proof-without-block')) return true;
    return this.isBlockOf(proof.header, block);
  }

  isViewChangeHeader(header) {
    if (!this.hasHeader('ViewChange', header)) return false;
    return header.proof === undefined || this.isProof(header.proof, header);
  }

  isViewChange({ header, sender, block }) {
    if (!this.isSigned(header, sender) || !this.isViewChangeHeader(header)) return false;
    if (header.proof !== undefined) return this.isPreparedBlock(header.proof, block);
    return block === undefined || this.bugs.includes('block-without-proof');
  }

  isNewView({ header, sender, proposal, block }) {
    if (!this.isSigned(header, sender) || sender.id !== this.leaderOf(header.view)) return false;
    const { height, view, votes } = header;
    if (!Array.isArray(votes) || votes.length < this.quorum) return false;
    if (!votes.every((vote) => this.isVoteFor(header, vote))) return false;
    if (!areDistinct(votes.map((vote) => vote.sender))) return false;
    if (!this.isProposal(proposal)) return false;
    if (proposal.header.height !== height || proposal.header.view !== view) return false;
    const proof = latestProof(votes);
    if (proof === undefined) return this.isBlockOf(proposal.header, block);
    return proposal.header.hash === proof.header.hash && this.isPreparedBlock(proof, block);
  }

  isVoteFor({ height, view }, vote) {
    if (!this.isViewChangeHeader(vote?.header)) return false;
    if (vote.header.height !== height || vote.header.view !== view) return false;
    if (this.bugs.includes('unverified-votes')) return this.members.includes(vote.sender?.id);
    return this.isSigned(vote.header, vote.sender);
  }

  /** A block with a quorum of commits, for a replica that is behind. */
  isDecision({ header, commits, block }) {
    if (!this.hasHeader('Commit', header) || !this.isBlockOf(header, block)) return false;
    return this.isSignedByAll(headerOf('Commit', header), commits, this.quorum);
  }
}

/** Missing checks in the three PBFT classes, by a model that did not know the search. */
import type { Edit } from '../edits.ts';

export interface PlantedBug extends Edit {
  /** The folder that has the class, and in which `file` lies. */
  readonly folder: 'height-pbft' | 'numbered-pbft' | 'whole-class';
  /** What its witness shows. */
  readonly harm: 'disagreement' | 'stall';
}

export const BUGS: Readonly<Record<string, PlantedBug>> = {
  // The proof in a view-change may be from another height.
  'proof-of-other-height': {
    folder: 'height-pbft',
    file: 'checks.mjs',
    find: 'header.height !== around.height || header.view >= around.view',
    replace: 'header.view >= around.view',
    harm: 'disagreement',
  },
  // The block of a new-view is not compared with the latest proof in its view-changes.
  'proposal-ignores-proof': {
    folder: 'height-pbft',
    file: 'checks.mjs',
    find: 'proposal.header.hash === proof.header.hash && this.isPreparedBlock(proof, block)',
    replace: 'this.isBlockOf(proposal.header, block)',
    harm: 'disagreement',
  },
  // The signature of a commit is not verified.
  'unverified-commit': {
    folder: 'height-pbft',
    file: 'pbft.mjs',
    find: "!this.checks.isVote('Commit', message)",
    replace:
      "typeof message.header.hash !== 'string' || !this.members.includes(message.sender?.id)",
    harm: 'disagreement',
  },
  // The checkpoints that prove a stable checkpoint may be for another sequence number.
  'stable-at-other-sequence': {
    folder: 'numbered-pbft',
    file: 'pbft.mjs',
    find: 'c.sequence === s.sequence && c.digest === s.digest',
    replace: 'c.digest === s.digest',
    harm: 'stall',
  },
  // A received checkpoint counts towards a quorum whatever its digest is.
  'checkpoint-of-any-digest': {
    folder: 'numbered-pbft',
    file: 'pbft.mjs',
    find: 'c.sequence === sequence && c.digest === digest',
    replace: 'c.sequence === sequence',
    harm: 'stall',
  },
  // The prepares in a certificate may be for another sequence number.
  'prepares-of-other-sequence': {
    folder: 'numbered-pbft',
    file: 'pbft.mjs',
    find: 'prepare.sequence === sequence && ',
    replace: '',
    harm: 'disagreement',
  },
  // The votes in a commit certificate may be of any phase.
  'prepares-as-commits': {
    folder: 'whole-class',
    file: 'pbft/proofs.ts',
    find: "this.isVote('commit', vote)",
    replace: 'this.isVote(vote.type, vote)',
    harm: 'disagreement',
  },
  // The view-changes in a new-view are verified, but not counted.
  'new-view-without-quorum': {
    folder: 'whole-class',
    file: 'pbft/proofs.ts',
    find: '    if (!this.group.isQuorum(viewChanges)) return false;\n',
    replace: '',
    harm: 'disagreement',
  },
};

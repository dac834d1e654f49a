/** The bugs of the PBFT class that has heights and signed headers. */

/** The switches of the class. A public PBFT of this shape had each of these bugs. */
export const BUGS = [
  // A commit without a hash throws.
  'commit-without-hash',
  // A view-change with a block and no proof makes the next leader throw.
  'block-without-proof',
  // A proof without its block is accepted, and the replicas then prepare a block that none has.
  'proof-without-block',
  // A pre-prepare counts in a later view without a new-view.
  'bare-pre-prepare',
  // The signatures of the view-changes in a new-view are not verified.
  'unverified-votes',
  // The next leader's prepare counts if it comes early, and spoils the receiver's proof.
  'early-prepare',
  // A second pre-prepare is accepted if it arrives while the first is being validated.
  'two-pre-prepares',
] as const;

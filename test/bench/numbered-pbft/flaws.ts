/** Missing checks, by a model that did not know the attacker. Each is one edit of `pbft.mjs`. */

export const FLAWS: Readonly<Record<string, { find: string; replace: string }>> = {
  // The sender of a pre-prepare is not checked.
  'pre-prepare-sender': {
    find: 'this.isProposal(m) && m.replica === this.primaryOf(m.view)',
    replace: 'this.isProposal(m)',
  },
  // The sender of a new-view is not checked.
  'new-view-sender': {
    find: '    if (replica !== this.primaryOf(view)) return;\n',
    replace: '',
  },
  // The proof in a new-view is not checked.
  'new-view-proof': {
    find: '    if (!this.provesNewView(message)) return;\n',
    replace: '',
  },
  // The proof in a view-change (its prepared certificates) is not checked.
  'view-change-proof': {
    find: 'return this.isCertificate(certificate);',
    replace: 'return true;',
  },
  // The low watermark is not checked.
  'low-watermark': {
    find: 'isCount(sequence) && sequence > low && ',
    replace: 'isCount(sequence) && ',
  },
  // The replica decides the digest of the last commit.
  'last-commit-digest': {
    find: 'this.decide(sequence, digest);',
    replace: 'this.decide(sequence, slot.commits.at(-1).digest);',
  },
};

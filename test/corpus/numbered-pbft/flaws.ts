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
  // The digest of a pre-prepare is not compared with its request.
  'request-digest': {
    find: 'return m.digest === digestOf(m.request);',
    replace: "return typeof m.digest === 'string';",
  },
  // The primary's prepare counts beside its pre-prepare.
  'primary-prepare': {
    find: '    if (prepare.replica === this.primaryOf(view)) return false;\n',
    replace: '',
  },
  // A repeated commit is recognized by its signature, and not by its author.
  'commit-by-signature': {
    find: '(c) => c.replica === message.replica',
    replace: '(c) => JSON.stringify(c.signature) === JSON.stringify(message.signature)',
  },
  // The view-changes in a new-view may be for another view.
  'stale-view-changes': {
    find: 'this.isViewChange(v) && v.view === view',
    replace: 'this.isViewChange(v)',
  },
  // A transferred state is not compared with the digest of its checkpoint.
  'state-digest': {
    find: '    if (digestOf(history) !== stable.digest) return;\n',
    replace: '',
  },
};

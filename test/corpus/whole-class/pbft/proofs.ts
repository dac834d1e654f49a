/** Makes signed messages, and checks those of others with the certificates inside them. */
import type { Group } from './group.ts';
import type {
  CommitCertificate,
  NewView,
  Options,
  Phase,
  PreparedCertificate,
  Proposal,
  Signature,
  ViewChange,
  Vote,
} from './types.ts';

export function sameProposal(a: Proposal, b: Proposal): boolean {
  return a.view === b.view && a.sequence === b.sequence && a.request === b.request;
}

function isIntegerFrom(least: number, value: number): boolean {
  return Number.isSafeInteger(value) && value >= least;
}

/** What a new view must begin with: the latest prepared request of each slot, or else null. */
function carryOver(view: number, viewChanges: ViewChange[]): Proposal[] {
  const latest = new Map<number, Proposal>();
  for (const { prePrepare } of viewChanges.flatMap(({ prepared }) => prepared)) {
    const known = latest.get(prePrepare.sequence);
    if (!known || prePrepare.view > known.view) latest.set(prePrepare.sequence, prePrepare);
  }
  const last = Math.max(0, ...latest.keys());
  const proposals: Proposal[] = [];
  for (let sequence = 1; sequence <= last; sequence++) {
    proposals.push({ view, sequence, request: latest.get(sequence)?.request ?? null });
  }
  return proposals;
}

export class Proofs {
  private readonly options: Options;
  private readonly group: Group;

  constructor(options: Options, group: Group) {
    this.options = options;
    this.group = group;
  }

  vote<P extends Phase>(type: P, { view, sequence, request }: Proposal): Vote<P> {
    return this.signed({ type, view, sequence, request, replica: this.options.id });
  }

  viewChange(view: number, prepared: PreparedCertificate[]): ViewChange {
    return this.signed({ type: 'view-change' as const, view, replica: this.options.id, prepared });
  }

  newView(view: number, viewChanges: ViewChange[]): NewView {
    const proposals = carryOver(view, viewChanges);
    const prePrepares = proposals.map((proposal) => this.vote('pre-prepare', proposal));
    return this.signed({ type: 'new-view' as const, view, viewChanges, prePrepares });
  }

  /** Only a primary pre-prepares, and only backups prepare. */
  isVote(type: Phase, vote: Vote): boolean {
    const { view, sequence, request, replica, signature } = vote;
    if (vote.type !== type || !isIntegerFrom(0, view) || !isIntegerFrom(1, sequence)) return false;
    const byPrimary = replica === this.group.primaryOf(view);
    if (type === 'pre-prepare' && !byPrimary) return false;
    if (type === 'prepare' && byPrimary) return false;
    return this.isSigned(replica, { type, view, sequence, request, replica }, signature);
  }

  isPrepared({ prePrepare, prepares }: PreparedCertificate): boolean {
    return (
      this.isVote('pre-prepare', prePrepare) &&
      prepares.every((vote) => this.isVote('prepare', vote) && sameProposal(vote, prePrepare)) &&
      this.group.isQuorum([prePrepare, ...prepares])
    );
  }

  isCommitted(certificate: CommitCertificate): boolean {
    const { commits } = certificate;
    return (
      commits.every((vote) => this.isVote('commit', vote) && sameProposal(vote, certificate)) &&
      this.group.isQuorum(commits)
    );
  }

  isViewChange({ view, replica, prepared, signature }: ViewChange): boolean {
    return (
      isIntegerFrom(1, view) &&
      this.isSigned(replica, { type: 'view-change', view, replica, prepared }, signature) &&
      prepared.every((proof) => proof.prePrepare.view < view && this.isPrepared(proof))
    );
  }

  /** Repeats the primary's work, since a faulty one could drop or replace a committed request. */
  isNewView({ view, viewChanges, prePrepares, signature }: NewView): boolean {
    const body = { type: 'new-view', view, viewChanges, prePrepares };
    if (!this.isSigned(this.group.primaryOf(view), body, signature)) return false;
    if (!this.group.isQuorum(viewChanges)) return false;
    if (!viewChanges.every((each) => each.view === view && this.isViewChange(each))) return false;
    const expected = carryOver(view, viewChanges);
    if (prePrepares.length !== expected.length) return false;
    return prePrepares.every((vote, index) => {
      const proposal = expected[index];
      return !!proposal && sameProposal(vote, proposal) && this.isVote('pre-prepare', vote);
    });
  }

  private signed<T extends object>(body: T): T & { signature: Signature } {
    return { ...body, signature: this.options.sign(body) };
  }

  private isSigned(signer: string, body: unknown, signature: Signature): boolean {
    return this.group.has(signer) && this.options.verify(signer, body, signature);
  }
}

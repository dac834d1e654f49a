/** Orders requests within one view, in three phases. A vote is stored before it is sent. */
import type { Group } from './group.ts';
import { type Proofs, sameProposal } from './proofs.ts';
import type { State } from './state.ts';
import { type CommitCertificate, type Options, type Slot, type Vote, WINDOW } from './types.ts';

/** Keeps only a replica's first vote, so that a faulty one cannot fill the log. */
function addVote<V extends Vote>(votes: V[], vote: V): void {
  if (!votes.some(({ replica }) => replica === vote.replica)) votes.push(vote);
}

export class Agreement {
  private readonly options: Options;
  private readonly group: Group;
  private readonly proofs: Proofs;
  private readonly state: State;

  constructor(options: Options, group: Group, proofs: Proofs, state: State) {
    this.options = options;
    this.group = group;
    this.proofs = proofs;
    this.state = state;
  }

  /** As the primary, gives a slot to each pending request that has none in this view. */
  proposePending(): void {
    const { state } = this;
    for (const request of state.pending) {
      const proposed = state.slots.flatMap(({ prePrepare }) => prePrepare ?? []);
      if (proposed.some((vote) => vote.request === request)) continue;
      const sequence = Math.max(0, ...proposed.map((vote) => vote.sequence)) + 1;
      if (sequence > state.lastExecuted + WINDOW) return;
      const prePrepare = this.proofs.vote('pre-prepare', { view: state.view, sequence, request });
      const slot = this.accept(prePrepare);
      state.store();
      this.group.broadcast(prePrepare);
      this.advance(slot);
    }
  }

  onPrePrepare(vote: Vote<'pre-prepare'>): void {
    if (!this.admits(vote) || this.state.slotAt(vote.sequence).prePrepare) return;
    this.prepare([vote]);
  }

  onVote(vote: Vote<'prepare'> | Vote<'commit'>): void {
    if (!this.admits(vote)) return;
    const slot = this.state.slotAt(vote.sequence);
    if (vote.type === 'prepare') addVote(slot.prepares, vote);
    else addVote(slot.commits, vote);
    this.advance(slot);
  }

  /** Accepts pre-prepares in one write, so that a crash cannot leave half of a new view. */
  prepare(prePrepares: Vote<'pre-prepare'>[]): void {
    const slots = prePrepares.map((prePrepare) => this.accept(prePrepare));
    this.state.store();
    for (const slot of slots) {
      const own = slot.prepares.find(({ replica }) => replica === this.options.id);
      if (own) this.group.broadcast(own);
      this.advance(slot);
    }
  }

  /** Takes certificates of any view, so that a replica that left a view alone still keeps up. */
  learn(certificates: CommitCertificate[]): void {
    for (const certificate of certificates) {
      if (this.state.log.get(certificate.sequence)?.committed) continue;
      if (this.proofs.isCommitted(certificate)) this.commit(certificate);
    }
  }

  /** Sends a peer the certificates of the next slots that it has to execute. */
  teach(peer: string, lastExecuted: number): void {
    const certificates = this.state.slots
      .filter(({ sequence }) => sequence > lastExecuted && sequence <= lastExecuted + WINDOW)
      .flatMap(({ committed }) => committed ?? []);
    if (certificates.length > 0) this.options.send(peer, { type: 'committed', certificates });
  }

  /** Repeats this replica's votes in open slots. `teach` covers the committed ones. */
  resend(): void {
    for (const { prePrepare, prepares, commits, committed } of this.state.slots) {
      if (!prePrepare || committed) continue;
      for (const vote of [prePrepare, ...prepares, ...commits]) {
        if (vote.replica === this.options.id) this.group.broadcast(vote);
      }
    }
  }

  /** Admits votes of this view and window. Early ones need no buffer, as they are sent again. */
  private admits(vote: Vote): boolean {
    const { view, changingView, lastExecuted } = this.state;
    if (changingView || vote.view !== view) return false;
    return vote.sequence <= lastExecuted + WINDOW && this.proofs.isVote(vote.type, vote);
  }

  private accept(prePrepare: Vote<'pre-prepare'>): Slot {
    const slot = this.state.slotAt(prePrepare.sequence);
    slot.prePrepare = prePrepare;
    if (prePrepare.replica !== this.options.id) {
      addVote(slot.prepares, this.proofs.vote('prepare', prePrepare));
    }
    return slot;
  }

  /** Takes a slot to prepared and then to committed, as far as its votes allow. */
  private advance(slot: Slot): void {
    const { prePrepare } = slot;
    if (!prePrepare) return;
    const { view, sequence, request } = prePrepare;
    if (slot.prepared?.prePrepare.view !== view) {
      const prepares = slot.prepares.filter((vote) => sameProposal(vote, prePrepare));
      if (!this.group.isQuorum([prePrepare, ...prepares])) return;
      const commit = this.proofs.vote('commit', prePrepare);
      slot.prepared = { prePrepare, prepares };
      addVote(slot.commits, commit);
      this.state.store();
      this.group.broadcast(commit);
    }
    const commits = slot.commits.filter((vote) => sameProposal(vote, prePrepare));
    if (!slot.committed && this.group.isQuorum(commits)) {
      this.commit({ view, sequence, request, commits });
    }
  }

  private commit(certificate: CommitCertificate): void {
    this.state.slotAt(certificate.sequence).committed = certificate;
    this.state.store();
    this.state.executeCommitted();
  }
}

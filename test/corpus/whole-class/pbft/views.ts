/** Replaces a primary: gathers view-changes, and makes or enters the new view. */
import type { Agreement } from './agreement.ts';
import type { Group } from './group.ts';
import type { Proofs } from './proofs.ts';
import type { State } from './state.ts';
import type { NewView, Options, Status, ViewChange } from './types.ts';

/** Whether a replica has yet to enter a view, and still may. */
function isBefore(replica: { view: number; changingView: boolean }, view: number): boolean {
  return replica.view < view || (replica.view === view && replica.changingView);
}

export class Views {
  /** The highest view-change of each replica. They are sent again, so none is stored. */
  private readonly latest = new Map<string, ViewChange>();
  private readonly options: Options;
  private readonly group: Group;
  private readonly proofs: Proofs;
  private readonly state: State;
  private readonly agreement: Agreement;

  constructor(options: Options, group: Group, proofs: Proofs, state: State, agreement: Agreement) {
    this.options = options;
    this.group = group;
    this.proofs = proofs;
    this.state = state;
    this.agreement = agreement;
  }

  /** Whether a quorum asks for this view. Those past it count, since they will not come back. */
  hasSupport(): boolean {
    const supporters = [...this.latest.values()].filter(({ view }) => view >= this.state.view);
    return this.group.isQuorum(supporters);
  }

  /** Stops voting, and asks for a higher view. */
  changeTo(view: number): void {
    this.state.moveTo(view);
    this.state.changingView = true;
    this.state.store();
    this.announce();
  }

  /** Sends this replica's view-change. It is the same each time, as nothing prepares meanwhile. */
  announce(): void {
    const prepared = this.state.slots.flatMap((slot) => slot.prepared ?? []);
    const viewChange = this.proofs.viewChange(this.state.view, prepared);
    this.latest.set(this.options.id, viewChange);
    this.group.broadcast(viewChange);
    this.lead();
  }

  onViewChange(message: ViewChange): void {
    const known = this.latest.get(message.replica);
    if (known && known.view >= message.view) return;
    if (!this.proofs.isViewChange(message)) return;
    this.latest.set(message.replica, message);
    this.join();
    this.lead();
  }

  onNewView(message: NewView): void {
    if (isBefore(this.state, message.view) && this.proofs.isNewView(message)) this.enter(message);
  }

  /** Passes the new-view to a peer that missed it. Backups do so too, as the primary may not. */
  teach(peer: string, status: Status): void {
    const { newView } = this.state;
    if (newView && isBefore(status, newView.view)) this.options.send(peer, newView);
  }

  /** Follows f + 1 replicas to a higher view, since one of them is correct. */
  private join(): void {
    const views = [...this.latest.values()].map(({ view }) => view);
    const higher = views.filter((view) => view > this.state.view);
    if (higher.length > this.group.faults) this.changeTo(Math.min(...higher));
  }

  /** Begins the view, if this replica is its primary and a quorum asks for it. */
  private lead(): void {
    const { view, changingView } = this.state;
    if (!changingView || this.group.primaryOf(view) !== this.options.id) return;
    const viewChanges = [...this.latest.values()].filter((each) => each.view === view);
    if (!this.group.isQuorum(viewChanges)) return;
    const newView = this.proofs.newView(view, viewChanges);
    this.enter(newView);
    this.group.broadcast(newView);
  }

  private enter(newView: NewView): void {
    this.state.moveTo(newView.view);
    this.state.changingView = false;
    this.state.newView = newView;
    this.agreement.prepare(newView.prePrepares);
  }
}

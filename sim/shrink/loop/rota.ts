/** The loop of every shrink. A pass that has long gained nothing gives way to the others. */
import type { Work } from '../../engine/index.ts';
import type { Budget } from './budget.ts';

/** One way to simplify the best run of a session. */
export interface Pass<Session> {
  /** Its name in progress output and reports. */
  readonly name: string;
  readonly run: (session: Session) => Work<unknown> | void;
  /** Default: it always applies. */
  readonly when?: (session: Session) => boolean;
  /** No shrink ends before it has tried all candidates of this pass, so it never gives way. */
  readonly isEssential?: boolean;
  /** The report needs it, so it runs even after the budget is spent. */
  readonly isRequired?: boolean;
}

/** Such a pass runs again once the run has only this share of its events left. */
const MUCH_SHORTER = 0.75;

/** The `length` of a session is the number of events of its best run. */
export class Rota<Session extends Budget & { readonly length: number }> {
  /** The name of the current pass. */
  current = 'replay';
  /** The events that each pass has removed, in order. */
  readonly removed = new Map<string, number>();
  private readonly session: Session;
  private readonly inVain: number;
  /** The length of the run when a pass gave way. */
  private readonly gaveWayAt = new Map<Pass<Session>, number>();

  /** `inVain`: the work that a pass may do without a gain. */
  constructor(session: Session, inVain = Infinity) {
    this.session = session;
    this.inVain = inVain;
  }

  /** Lets each pass run again, because the shrink has gone back to a longer run. */
  forgetWhoGaveWay(): void {
    this.gaveWayAt.clear();
  }

  /** Performs the passes in order, and returns whether any has removed an event. */
  *perform(passes: readonly Pass<Session>[], until?: 'the first gain'): Work<boolean> {
    const { session } = this;
    let hasGained = false;
    for (const pass of passes) {
      const { length } = session;
      if (!this.isDue(pass)) continue;
      this.current = pass.name;
      session.mostInVain = pass.isEssential === true ? Infinity : this.inVain;
      session.patience.renew();
      yield* pass.run(session) ?? [];
      if (session.isInVain) this.gaveWayAt.set(pass, session.length);
      session.mostInVain = Infinity;
      if (session.length >= length) continue;
      this.removed.set(pass.name, (this.removed.get(pass.name) ?? 0) + length - session.length);
      hasGained = true;
      if (until !== undefined) break;
    }
    return hasGained;
  }

  private isDue(pass: Pass<Session>): boolean {
    const { session } = this;
    if (session.length > MUCH_SHORTER * (this.gaveWayAt.get(pass) ?? Infinity)) return false;
    return (pass.isRequired === true || !session.isOver) && pass.when?.(session) !== false;
  }
}

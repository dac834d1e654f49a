/** Performs the passes. One that has long gained nothing gives way to the others. */
import type { Pass } from './passes/index.ts';
import type { Session } from './session.ts';

/** Such a pass runs again once the run has only this share of its events left. */
const MUCH_SHORTER = 0.75;

export class Rota {
  /** The name of the current pass. */
  current = 'replay';
  /** The events that each pass has removed, in order. */
  readonly removed = new Map<string, number>();
  private readonly inVain: number;
  /** The length of the run when a pass gave way. */
  private readonly gaveWayAt = new Map<Pass, number>();

  /** `inVain`: the work that a pass may do without a gain. */
  constructor(inVain: number) {
    this.inVain = inVain;
  }

  /** Lets each pass run again, because the shrink has gone back to a longer run. */
  forgetWhoGaveWay(): void {
    this.gaveWayAt.clear();
  }

  /** Returns whether the pass has removed anything. */
  give(session: Session, pass: Pass): boolean {
    const { name, run, isEssential = false } = pass;
    const { length } = session.moves;
    if (session.isOver || length > MUCH_SHORTER * (this.gaveWayAt.get(pass) ?? Infinity)) {
      return false;
    }
    this.current = name;
    const hasEnded = session.withPatience(isEssential ? Infinity : this.inVain, () => run(session));
    if (!hasEnded) this.gaveWayAt.set(pass, session.moves.length);
    const gone = length - session.moves.length;
    if (gone > 0) this.removed.set(name, (this.removed.get(name) ?? 0) + gone);
    return gone > 0;
  }
}

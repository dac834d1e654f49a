/** A run recorded by the names of its events, so that it can be replayed, shrunk and explained. */
import { EventKind, eventIdentity } from '../engine/index.ts';
import type { FaultAction, Observer, PendingEvent, World } from '../engine/index.ts';
import { countOlderTwins, withFaultsGoingOn, type Step } from '../trace/index.ts';

/** Records the name of each event of a world. */
export class StepNotes implements Observer {
  readonly steps: Step[] = [];
  /** The last event violated nothing, so any violation came from an end-of-run check. */
  isOver = false;
  private world: World | null = null;
  /** The position of the step that has `endsFaults`. */
  private faultsEnd: number | null = null;

  watch(world: World): void {
    this.begin(world);
    world.observer = this;
  }

  /** For a caller that passes on the events itself. */
  begin(world: World): void {
    this.world = world;
  }

  beforeEvent(event: PendingEvent): void {
    this.isOver = false;
    const world = this.world as World; // Set by `begin`.
    const identity = eventIdentity(world, event);
    const nth = countOlderTwins(world, event);
    this.steps.push({
      identity,
      ...(nth > 0 && { nth }),
      ...(event.kind === EventKind.fault && { at: event.at, fault: event.payload as FaultAction }),
      ...(world.isEventLate === true && { notBefore: world.now }),
    });
  }

  afterEvent(): void {
    this.isOver = this.world?.violation === null;
    this.markFaultsEnd((this.world?.director?.pending ?? 0) === 0);
  }

  /** Marks the first step since which no fault has been pending. */
  private markFaultsEnd(isFaultFree: boolean): void {
    const { steps, faultsEnd } = this;
    if (isFaultFree && faultsEnd === null) {
      this.faultsEnd = steps.length - 1;
      steps[this.faultsEnd] = { ...(steps[this.faultsEnd] as Step), endsFaults: true };
    } else if (!isFaultFree && faultsEnd !== null) {
      this.faultsEnd = null;
      steps[faultsEnd] = withFaultsGoingOn(steps[faultsEnd] as Step);
    }
  }
}

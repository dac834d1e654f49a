/** Records a run, while it executes, as the schedule of a scenario. */
import { eventIdentity, EventKind } from '../../../engine/index.ts';
import type { FaultAction, PendingEvent, World } from '../../../engine/index.ts';
import { writeFault, type Fault, type WrittenStep } from '../../../faults/index.ts';
import { formatDuration } from '../../../support/values/index.ts';

export class ScriptNotes {
  readonly steps: WrittenStep[] = [];
  /** Steps from this index on need no schedule: they happen anyway when the run continues. */
  needed = 0;
  private isRequestOpen = false;

  /**
   * Called before each event. `isForced` means that the event happens only because of the script.
   */
  event(world: World, event: PendingEvent, isForced: boolean): void {
    // A `request` step also delivers the request, so the delivery needs no step of its own.
    const isAnswered = this.isRequestOpen && event.kind === EventKind.request && event.from < 0;
    this.isRequestOpen = false;
    if (isAnswered) return;
    if (event.kind === EventKind.fault && isForced) this.fault(event.payload as FaultAction);
    else this.steps.push(eventIdentity(world, event));
    if (isForced) this.need();
  }

  /** Time passes without an event. */
  skip(us: number): void {
    this.steps.push(`skip ${formatDuration(us)}`);
  }

  /** Marks all steps so far as required in the schedule. */
  need(): void {
    this.needed = this.steps.length;
  }

  private fault(action: FaultAction): void {
    this.isRequestOpen = action.kind === 'request';
    this.steps.push(writeFault(action as unknown as Fault));
  }
}

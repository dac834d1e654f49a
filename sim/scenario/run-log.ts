/** Collects the log of a run of programs that has no violation, and so no story. */
import type { FaultAction, LogEvent, LogLine, NotSimulatedError } from '../engine/index.ts';
import type { Observer, World, WorldView } from '../engine/index.ts';
import { faultText } from '../faults/index.ts';

export class RunLog implements Observer {
  private readonly hosts: readonly string[];
  private readonly timed: LogLine[] = [];
  /** The lines of the event that is in progress. Its time is not known before it has ended. */
  private untimed: Omit<LogLine, 'at'>[] = [];
  private world: WorldView | null = null;

  constructor(hosts: readonly string[]) {
    this.hosts = hosts;
  }

  begin(world: World): void {
    this.afterEvent(world);
  }

  afterEvent(world: WorldView): void {
    this.world = world;
    this.flush();
  }

  onLog(node: number, { event, context }: LogEvent): void {
    const text = context?.['text'];
    if (event !== 'printed' || typeof text !== 'string') return;
    this.untimed.push({ node: this.hosts[node] ?? null, text });
  }

  onFault(done: FaultAction): void {
    const text = faultText(done, this.hosts.length);
    if (text !== null) this.untimed.push({ node: null, text });
  }

  /** `stop` has ended the run in the middle of an event. */
  finish(stop: NotSimulatedError | null): readonly LogLine[] {
    this.untimed = [...this.untimed, ...(stop?.unlogged ?? [])];
    this.flush();
    return this.timed;
  }

  private flush(): void {
    const at = this.world?.now ?? 0;
    for (const line of this.untimed) this.timed.push({ ...line, at });
    this.untimed = [];
  }
}

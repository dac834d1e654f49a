/** Follows a start in real time, because the user cannot wait for its limits in virtual time. */
import type { LogLine, NotSimulatedError, World } from '../../../engine/index.ts';
import { Activity, realMs, StartEndedError, StartGuard } from '../../../support/io/index.ts';
import type { StartEnding } from '../../../support/io/index.ts';
import type { ProgramState } from '../protocol.ts';

/** A quicker start is neither shown nor ended. */
const QUICK_MS = 500;
const BETWEEN_UPDATES_MS = 100;

interface Status {
  /** One line about a node that is not ready. */
  progressText(world: World): string;
  notReadyError(world: World): NotSimulatedError;
}

export class StartWatch {
  private readonly world: World;
  private readonly status: Status;
  private readonly began = realMs();
  private readonly activity = new Activity();
  private readonly log: LogLine[] = [];
  /** By node: the lines of its latest step, which are in the log. */
  private readonly logged: (readonly string[])[] = [];
  private nextUpdateMs = QUICK_MS;
  private guard: StartGuard | undefined;
  private ending: StartEnding | null = null;

  constructor(world: World, status: Status) {
    this.world = world;
    this.status = status;
  }

  /** `perform` asks `goesOn` after each event. Throws if the time limit or Ctrl-C has ended it. */
  follow<Result>(perform: (goesOn: () => boolean) => Result): Result {
    try {
      return perform(() => this.goesOn());
    } finally {
      // Ctrl-C may also have failed a system call, and then its error gives way.
      this.end();
    }
  }

  /** The error has the log so far, so nothing repeats the start for that. */
  errorWithLog(): NotSimulatedError {
    const error = this.status.notReadyError(this.world);
    this.keepLines();
    error.setupLog = this.log;
    return error;
  }

  private goesOn(): boolean {
    this.keepLines();
    const passedMs = realMs() - this.began;
    if (passedMs < this.nextUpdateMs || !this.world.isStarting) return true;
    this.nextUpdateMs = passedMs + BETWEEN_UPDATES_MS;
    this.activity.show(this.status.progressText(this.world));
    this.guard ??= new StartGuard();
    this.ending = this.guard.endingAfter(passedMs);
    return this.ending === null;
  }

  private end(): void {
    this.activity.clear();
    const ending = this.guard?.close() === true ? 'interrupt' : this.ending;
    this.guard = undefined;
    if (ending !== null) throw new StartEndedError(ending, this.errorWithLog());
  }

  private keepLines(): void {
    const { nodes, now } = this.world;
    for (const { id, index, state } of nodes) {
      const lines = (state as ProgramState | null)?.life.lastTick.said;
      if (lines === undefined || lines === this.logged[index]) continue;
      this.logged[index] = lines;
      for (const text of lines) this.log.push({ at: now, node: id, text });
    }
  }
}

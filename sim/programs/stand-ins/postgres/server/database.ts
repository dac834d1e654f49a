/** Sends steps to the real server with this node's clocks and randomness, and runs its timer. */
import { hostname } from 'node:os';
import { bridge, type Output, type State, type Step } from '../../../node/bridge.ts';
import type { StepLog } from './step-log.ts';

export class Database {
  /** All steps so far, synced or not. */
  readonly steps: string[] = [];
  private readonly setup: string;
  private readonly log: StepLog;
  private readonly onOutput: (output: Output) => void;
  private readonly host = hostname();
  private state: State | null = null;
  private unsynced: string[] = [];
  private wakeAt = 0;
  private wall = 0;
  private timer: ReturnType<typeof setTimeout> | undefined;

  constructor(setup: string, log: StepLog, onOutput: (output: Output) => void) {
    this.setup = setup;
    this.log = log;
    this.onOutput = onOutput;
  }

  /**
   * Replays the logged steps and then a crash, so that Postgres' own recovery decides what
   * survives.
   */
  recover(): void {
    if (this.log.steps.length === 0) return;
    for (const step of this.log.steps) {
      this.steps.push(step);
      this.state = bridge().takeStep(this.setup, this.host, this.state, step);
    }
    this.take('crash');
  }

  take(kind: Step[0], connection = 0, bytes?: Buffer): void {
    const steady = 1 + Math.round(performance.now() * 1000);
    const seed = Math.floor(Math.random() * 2 ** 48);
    const text = bytes?.toString('latin1') ?? '';
    const step = JSON.stringify([kind, connection, this.readWall(seed), steady, seed, text]);
    this.state = bridge().takeStep(this.setup, this.host, this.state, step);
    const { outputs, wakeAt, hasSynced } = this.state.data.outcome;
    this.steps.push(step);
    this.unsynced.push(step);
    if (hasSynced) {
      this.log.append(this.unsynced);
      this.unsynced = [];
    }
    if (wakeAt !== this.wakeAt || kind === 'wake') {
      this.wakeAt = wakeAt;
      clearTimeout(this.timer);
      const ms = Math.min(Math.ceil((wakeAt - steady) / 1000), 2 ** 31 - 1);
      if (wakeAt !== 0) this.timer = setTimeout(() => this.take('wake'), ms);
    }
    for (const output of outputs) this.onOutput(output);
  }

  /** Postgres reads microseconds, which `Date` lacks. Within a millisecond they never decrease. */
  private readWall(seed: number): number {
    const start = Date.now() * 1000;
    const isSameMs = this.wall >= start && this.wall < start + 1000;
    return (this.wall = isSameMs ? this.wall : start + (seed % 1000));
  }
}

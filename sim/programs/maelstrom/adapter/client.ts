/** One client: it makes one request at a time through its adapter, and connects when it must. */
import { disarm, EventKind } from '../../../engine/index.ts';
import type { Completion, PendingEvent, World } from '../../../engine/index.ts';
import { formatDuration } from '../../../support/values/index.ts';
import { arm, forgetProcess, type AdapterState } from '../../cluster/index.ts';
import type { Body, Memory } from '../workloads/workload.ts';
import { errorText, mistakeIn, outcomeOf } from './replies.ts';
import { hostOf, type Test } from './test.ts';

/** A session or an operator's command may take longer than an operation. */
const SLOW_TIMEOUT_US = 5_000_000;

export interface Task {
  /** The time of the world at which it is due. */
  readonly at: number;
  readonly body: Body;
  /** The key that a final read asks for. */
  readonly key?: number;
  readonly readsBack?: boolean | undefined;
}

/** What an event has done to a request. If a request was not sent, its connection has failed. */
interface Progress {
  readonly isBegun: boolean;
  readonly outcome: Completion | null;
  readonly wasSent: boolean;
}

export class Client {
  readonly index: number;
  readonly name: string;
  readonly host: string;
  /** The first one is in progress. Replaced, never changed: forks share it. */
  tasks: readonly Task[] = [];
  request: Body = { type: 'init' };
  memory: Memory = {};
  /** How many attempts at the first task have failed, and when the first of them did. */
  failures = 0;
  failingSince = 0;
  lastError = '';
  isAwaiting = false;
  private readonly test: Test;
  private isConnected = false;
  private retries = 0;
  private messageId = 0;
  private timeoutUs = 0;

  constructor(test: Test, index: number) {
    this.test = test;
    this.index = index;
    this.name = test.clients[index] as string;
    this.host = hostOf(test, this.name);
  }

  /** The start-up would start it like a test's client. An adapter starts with its first request. */
  takeOver(world: World): void {
    const { timers } = world.own(this.nodeIn(world));
    disarm(timers, 'begin', '');
    disarm(timers, 'quiet', '');
  }

  ask(world: World, request: Body, inUs: number, timeoutUs: number): void {
    this.request = request;
    this.timeoutUs = timeoutUs;
    const body = { ...this.message(), msg_id: ++this.messageId };
    this.stateIn(world).input = JSON.stringify({ src: this.name, dest: this.host, body });
    arm(world, this.nodeIn(world), 'request', inUs);
  }

  /**
   * Whether a request that has failed is tried again on its connection. As in the load, a refusal
   * keeps that, because a driver may learn the leader from it, or try each host in turn.
   */
  takeRetry(): boolean {
    return this.isConnected && this.retries++ < this.test.hosts.length;
  }

  /** Ends the adapter's process, so that nothing of an old connection is left. */
  reset(world: World): void {
    this.isConnected = false;
    this.retries = 0;
    if (this.stateIn(world).phase !== 'waiting') arm(world, this.nodeIn(world), 'timeout', 0);
  }

  /** Call it after each event on this client's machine. */
  follow(world: World, event: PendingEvent): Progress {
    const timer = event.kind === EventKind.timer ? event.name : null;
    const state = this.stateIn(world);
    const wasSent = this.isConnected;
    if (timer === 'request') {
      this.isAwaiting = true;
      arm(world, event.actor, 'timeout', this.patienceUs());
    }
    const progress = { isBegun: timer === 'request' && wasSent, outcome: null, wasSent };
    const outcome = this.outcomeIn(state, timer === 'timeout');
    if (state.ended !== null) forgetProcess(state);
    const isRunning = state.phase !== 'waiting';
    if (outcome === null) {
      if (!isRunning && wasSent) this.reconnectLater(world);
      return progress;
    }
    this.isAwaiting = false;
    disarm(world.own(event.actor).timers, 'timeout', '');
    this.isConnected = isRunning && (outcome.type === 'ok' || (outcome.type === 'fail' && wasSent));
    if (outcome.type === 'ok') this.retries = 0;
    else this.lastError = outcome.error;
    if (wasSent || outcome.type !== 'ok') return { ...progress, outcome };
    if (!isRunning) throw mistakeIn(this.test, this.message(), 'it exited; keep reading requests');
    this.ask(world, this.request, 0, this.timeoutUs);
    return progress;
  }

  fork(): Client {
    return Object.assign(new Client(this.test, this.index), this);
  }

  /** The adapter has exited between two requests, so the next line has to be an `init`. */
  private reconnectLater(world: World): void {
    this.isConnected = false;
    const [task] = this.tasks;
    if (task) this.ask(world, this.request, Math.max(0, task.at - world.now), this.timeoutUs);
  }

  private outcomeIn(state: AdapterState, isTimeout: boolean): Completion | null {
    const { test } = this;
    const message = this.message();
    const lines = state.replies?.splice(0) ?? [];
    const line = this.isAwaiting ? lines.shift() : undefined;
    const outcome = line === undefined ? null : outcomeOf(test, message, this.messageId, line);
    if (lines.length > 0) {
      throw mistakeIn(test, message, `it printed a line that answers no request: ${lines[0]}`);
    }
    if (outcome !== null) return outcome;
    if (state.ended !== null) {
      const { summary, code, error: stack } = state.ended;
      const error = errorText(test, message, summary ?? stack ?? `exit code ${code}`, stack);
      return this.isAwaiting ? { type: 'info', error } : null;
    }
    if (!isTimeout || !this.isAwaiting) return null;
    const what = this.isConnected ? 'answer' : 'connection';
    const text = `no ${what} within ${formatDuration(this.patienceUs())}`;
    return { type: 'info', error: errorText(test, message, text) };
  }

  private message(): Body {
    if (this.isConnected) return this.request;
    return { type: 'init', node_id: this.host, node_ids: this.test.hosts };
  }

  private patienceUs(): number {
    const isSlow = !this.isConnected || this.test.config.commands.includes(this.request.type);
    return Math.max(this.timeoutUs, isSlow ? SLOW_TIMEOUT_US : 0);
  }

  private nodeIn(world: World): number {
    return world.nodeIds.indexOf(this.name);
  }

  private stateIn(world: World): AdapterState {
    const { state } = world.own(this.nodeIn(world));
    if (state !== null) return state as AdapterState;
    throw mistakeIn(this.test, this.request, `a fault has hit ${this.name}; name only servers`);
  }
}

/** Finds the guilty event of a run: the last one at which the fix can still cure it. */
import { contentHash, EventKind, takeSteps, timed, World } from '../../../sim/engine/index.ts';
import type { Observer, Payload, Violation } from '../../../sim/engine/index.ts';
import type { Recording } from '../../../sim/play/play.ts';
import { settlerOf } from '../../../sim/load/run/subject.ts';
import { programOn } from '../../../sim/programs/cluster/index.ts';
import { catalogue } from '../../../sim/load/registry/index.ts';
import type { Subject } from '../../../sim/load/run/index.ts';
import { isSameKind } from '../../../sim/shrink/steps/index.ts';
import { findMove, moveOf, type Move } from '../../../sim/shrink/steps/move.ts';
import { followSteps, runScenario, stepOf } from '../../../sim/trace/index.ts';

export interface Sent {
  readonly from: string;
  readonly to: string;
  readonly payload: Payload;
  /** Microseconds. */
  readonly sentAt: number;
  arrivedAt?: number;
}

export interface Happened {
  readonly move: Move;
  /** Microseconds. */
  readonly at: number;
  /** The index of the event that scheduled it. */
  readonly cause: number;
  /** The nodes at which it happened. A fault may have several, or none. */
  readonly nodes: readonly string[];
  /** What their wall clocks read, in milliseconds. A protocol switches at an event's index. */
  readonly clocks: readonly number[];
  readonly input: Sent | undefined;
  readonly sent: readonly Sent[];
  /** Whether it changed what a node observes, its disk, or whether it runs. */
  readonly hasChanged: boolean;
  /** Equal in two runs if the event sent, observed and wrote the same, and set the same timers. */
  readonly did: string;
}

export interface Run {
  readonly events: readonly Happened[];
  readonly violation: Violation | null;
}

class Recorder implements Observer {
  readonly events: Happened[] = [];
  private world!: World;
  private move!: Move;
  private states = '';
  private sent: Sent[] = [];
  private readonly all: Sent[] = [];

  begin(world: World): void {
    this.world = world;
  }
  private name(actor: number): string {
    const { nodeIds, clients } = this.world;
    return nodeIds[actor] ?? clients[actor - nodeIds.length]?.id ?? '';
  }
  beforeEvent: NonNullable<Observer['beforeEvent']> = (event) => {
    const move = moveOf(this.world, event);
    this.move = event.kind === EventKind.fault ? { ...move, at: event.at } : move;
    this.sent = [];
  };
  onSend: NonNullable<Observer['onSend']> = ({ from, to, payload }) => {
    // Programs start, and may send, before the world is known.
    if (this.world === undefined) return;
    const sent = { from: this.name(from), to: this.name(to), payload, sentAt: this.world.now };
    this.sent.push(sent);
    this.all.push(sent);
  };
  afterEvent: Observer['afterEvent'] = (_, { at, event }) => {
    const { move, sent, world } = this;
    const named = event.kind === EventKind.fault && (event.payload as { nodes?: string[] }).nodes;
    const nodes = named === false ? [this.name(event.actor)] : (named ?? []);
    const input = this.all.findLast(
      ({ payload, to }) => payload === event.payload && to === nodes[0],
    );
    if (input !== undefined) input.arrivedAt = at;
    const isProtocol = catalogue.protocols.has(world.protocol.name);
    const programs = isProtocol ? [] : world.nodes.map(programOn);
    const states = JSON.stringify(
      isProtocol
        ? world.nodes.map(({ state }) => state && contentHash(state))
        : programs.map((one) => one && [one.shown, one.life.written().digest, one.ended?.code]),
    );
    const clocks = isProtocol
      ? [world.eventIndex]
      : world.nodes
          .filter(({ id }) => nodes.includes(id))
          .map((node) => Math.floor(node.clock.read(at) / 1000 + (programOn(node)?.setupMs ?? 0)));
    const messages = sent.map(({ to, payload }) => [to, payload && contentHash(payload)]);
    const timers = programs.map((one) => one?.life.lastTick.wakeAt);
    const did = JSON.stringify([move.identity, messages, states, timers]);
    const hasChanged = states !== this.states;
    this.states = states;
    this.events.push({ move, at, cause: event.cause, nodes, clocks, input, sent, hasChanged, did });
  };
}

/** Plays the told run. Given `moves`, a run in any order skips those that no longer exist. */
export async function play(
  subject: Subject,
  told: Recording,
  moves?: readonly Move[],
): Promise<Run> {
  const { header, events } = told.trace;
  const once = (): Run => {
    const [recorder, prepared] = [new Recorder(), subject.prepare(header.seed)];
    const isStandstill = catalogue.protocols.has(header.protocol) && prepared.continues;
    if (told.hasSchedule && (subject.scenario.schedule.length === 0 || isStandstill)) {
      const { violation } = runScenario(prepared, { observers: [recorder] });
      return { events: recorder.events, violation };
    }
    const { pausable: _, ...config } = prepared.world;
    const world = new World(config, timed, recorder);
    recorder.begin(world);
    if (moves === undefined) followSteps(world, events.map(stepOf));
    const left = [...(moves ?? [])];
    takeSteps(world.protocol, () => {
      const move = left.shift();
      if (move === undefined || world.violation !== null) return false;
      const event = findMove(world, move);
      if (event !== null) world.perform(event);
      return true;
    });
    if (world.violation === null && events.at(-1)?.violation === undefined) world.finish();
    return { events: recorder.events, violation: world.violation };
  };
  // `finally` is asynchronous, so only a later run knows its outcome.
  for (let tries = 0; tries < 5; tries++) {
    const run = once();
    const checks = settlerOf(subject)();
    if (checks === null) return run;
    await checks;
  }
  throw new Error('each replay of the told run ends in another state');
}

type Blame =
  | { readonly guilty: number }
  | { readonly none: 'not replayed' | 'switch changes the run' | 'not cured' | 'nothing differs' };

export interface Bisected {
  readonly wrong: Run;
  /** What the program violates in the told run if it is fixed from the start. */
  readonly fixedViolates: Violation | null;
  readonly blame: Blame;
}

export async function bisect(
  told: Recording,
  subject: Subject,
  fixedFrom: (ms: number) => Promise<Subject>,
): Promise<Bisected> {
  const wrong = await play(subject, told);
  const { events, violation } = wrong;
  const moves = events.map(({ move }) => move);
  const hybrid = async (ms: number) => play(await fixedFrom(ms), told, moves);
  const differsAt = (run: Run) => events.findIndex(({ did }, i) => did !== run.events[i]?.did);
  const fails = (run: Run) => run.violation && violation && isSameKind(run.violation, violation);

  let cured = await hybrid(-Infinity);
  const result = { wrong, fixedViolates: cured.violation };
  if (violation === null) return { ...result, blame: { none: 'not replayed' } };
  if (fails(cured)) return { ...result, blame: { none: 'not cured' } };
  const never = await hybrid(Infinity);
  if (differsAt(never) >= 0 || !fails(never)) {
    return { ...result, blame: { none: 'switch changes the run' } };
  }
  const times = [...new Set(events.flatMap(({ clocks }) => clocks))].toSorted((a, b) => a - b);
  for (let [low, high] = [-1, times.length]; high - low > 1;) {
    const middle = (low + high) >> 1;
    const run = await hybrid(times[middle] as number);
    if (fails(run)) high = middle;
    else [low, cured] = [middle, run];
  }
  let guilty = differsAt(cured);
  if (guilty < 0) return { ...result, blame: { none: 'nothing differs' } };
  // A program that waited for a sync goes on with the input that started it.
  let one = events[guilty];
  while (one?.move.kind === EventKind.disk && one.cause >= 0) {
    guilty = one.cause;
    one = events[guilty];
  }
  return { ...result, blame: { guilty } };
}

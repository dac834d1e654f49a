/** Runs programs as a protocol of the engine. Each node runs one, and its id is its host name. */
import type { AnyMessage, AnyProtocol, Effects, NodeId } from '../../engine/index.ts';
import type { ExitEffects, FileEffects, Plain, PowerLoss, WorldView } from '../../engine/index.ts';
import type { ErrorEffects, HitEffects, KnownEffects } from '../../engine/index.ts';
import type { MachinePlan } from '../../scenario/index.ts';
import { losePower, momentOf, needsReset, Operations, planFor, tcp } from '../machine/index.ts';
import { StoredDisk, type Datagram, type End, type Executable } from '../machine/index.ts';
import type { Disk, Hosts, Input, Moment, Placed } from '../machine/index.ts';
import type { Process, Segment, ShownTick } from '../machine/index.ts';
import { isolated, takeStepsInTime, TickCache } from '../node/index.ts';
import { describePart, nameOfPart, shortText } from '../wire/index.ts';
import { NODE_BUILD, realMs } from '../../support/io/index.ts';
import { afterSlowCalls, beginCall, reachedCalls, show, type BlockedCall } from './blocked.ts';
import { takeSurviving } from './checks/survival.ts';
import { corruptAmong, diskAfterRefusal } from './corruption.ts';
import { ErrorReplies } from './network/error-replies.ts';
import { kernel, timeoutOf } from './network/kernel.ts';
import { checkSimulated } from './not-simulated.ts';
import { begin, firstDisk, noticesPause, placeOf, serverOf } from './phases/processes.ts';
import { isStartUnderTest, stepAfter, wakeIn } from './phases/processes.ts';
import { advancePhase, firstPhase, healthUrlOf } from './phases/state.ts';
import { staggerMs } from './phases/stagger.ts';
import { noteStartLines } from './phases/start-lines.ts';
import type { PhaseState, Role } from './phases/state.ts';
import { readReports, type Reporter } from './reports/index.ts';
import { noteExit } from './servers/exits.ts';
import { commandOf, endCommand, formingFrom } from './servers/form.ts';
import { addressed, localSegments, receiveLocal } from './servers/local.ts';
import { probesOf, readLog, type RunningServer } from './servers/running.ts';
import { plainObservation, serverObservation } from './checks/raft.ts';
import { workOfStep } from './work.ts';

/** The configuration of the program on one node. */
export interface NodeSpec<Program = Executable> {
  readonly id: NodeId;
  /** The name of the program. Several nodes may run the same program. */
  readonly program: string;
  /** Its versions, oldest first: an update starts the next one. */
  readonly versions: readonly Program[];
  /** The delay after which a supervisor restarts it; null if it has no supervisor. */
  readonly restartMs: number | null;
  readonly env: Readonly<Record<string, string>>;
  readonly args: readonly string[];
  readonly hosts: Hosts;
  readonly stopSignal?: string | undefined;
  /** What its container adds to a new disk. */
  readonly layout?: readonly Placed[];
  /** Absent in a scenario without phases: it then starts at once, and nothing waits for it. */
  readonly role?: Role;
  /** The id of its first process. Default: 1, as in a container. */
  readonly pid?: number;
  /** Receives its standard output. Without this, the output is logged. */
  pipe?(this: void, state: ProgramState, text: string, effects: Effects<AnyMessage, string>): void;
}

/**
 * A node's state. The program's own memory is not visible here. Traces store these fields by name,
 * and users read them, so `life`, `shown` and `said` cannot be renamed.
 */
export interface ProgramState extends PhaseState {
  life: Process;
  readonly program: string;
  /** The delay after which a supervisor restarts it; null if it has no supervisor. */
  readonly restartMs: number | null;
  /** Its disk at the last sync, or when the node started. */
  disk: StoredDisk;
  /** What a crash before the start of this process has done to the disk. */
  losses: readonly string[];
  /** The state that the program has passed to `observe`. */
  shown: Readonly<Record<string, Plain>>;
  /** What it printed in its last tick. */
  said: readonly string[];
  /** The operations that it recorded as a client. */
  readonly operations: Operations;
  /** Its synchronous calls in flight, oldest first. */
  blocked: BlockedCall[];
  ended: End | null;
  /** It has received SIGTERM. When it exits, its node is down. */
  isStopping?: true;
  /** Its process has not started yet, because of `staggered_starts`. */
  isStaggered?: true;
  reporter?: Reporter;
  /** It is a server under test, and `spares_servers` is off. */
  readonly isTestedServer?: true;
}

/** The state of a node that runs a program; null while it is down, or if there is no such node. */
export const programOn = (node: { readonly state: object | null } | undefined) =>
  (node?.state ?? null) as ProgramState | null;

/** The states of the nodes that are up. */
export const programStates = ({ nodes }: Pick<WorldView, 'nodes'>): ProgramState[] =>
  nodes.flatMap((node) => programOn(node) ?? []);

/** A chunk of a connection, or a datagram. A reset on behalf of a dead process has neither. */
type Message = AnyMessage & {
  readonly items?: Segment['items'];
  readonly got?: number;
  readonly datagram?: Datagram;
};
type Timer = 'wake' | 'restart' | 'retransmit' | 'begin' | 'launch' | 'quiet' | 'probe';
type Actions = Effects<Message, Timer> &
  FileEffects &
  ErrorEffects &
  HitEffects &
  KnownEffects &
  ExitEffects & { readonly hasIntactStreams?: boolean; keysUnderWay?(): readonly string[] };

const NOTHING = Object.freeze({});

export function allOwnHave(specs: readonly NodeSpec[], ability: keyof Executable): boolean {
  const own = specs.flatMap(({ versions }) => versions).filter(({ isStandIn }) => !isStandIn);
  return own.length > 0 && own.every((program) => program[ability]);
}

/** Work does not count what a program computes, so only real time shows that a run is busy. */
const PAUSE_AFTER_MS = 250;

export function programsProtocol(specs: readonly NodeSpec[]): AnyProtocol {
  const byId = new Map(specs.map((spec) => [spec.id, spec]));
  const cache = new TickCache(specs.length, nameOfPart);
  const slowness = Math.max(1, ...specs.map(({ versions }) => versions[0]?.ownStepLimit ?? 1));
  const explainTimeout = () => cache.explainTimeout?.() ?? 'a step of this run does not finish';
  const onMessage = (state: ProgramState, from: NodeId, message: Message, effects: Actions) =>
    receive(state, from, message, effects, mayFail(byId.get(from), byId.get(effects.self)));
  function launchInTurn(state: ProgramState, effects: Actions): void {
    const spec = byId.get(effects.self) as NodeSpec;
    const mayWait = state.life.harsh.staggered_starts === true && state.ended === null;
    const delayMs = mayWait ? staggerMs(spec, specs) : 0;
    if (delayMs === 0) return launch(state, spec, effects);
    state.isStaggered = true;
    effects.setTimer('launch', delayMs, delayMs);
  }
  let stepsBeganMs = 0;
  const protocol = {
    name: 'programs',
    paper: 'programs as they are',
    durable: ['disk'],
    start(
      durable: { readonly disk: StoredDisk } | null,
      machine: MachinePlan,
      effects: Actions,
    ): ProgramState {
      const spec = byId.get(effects.self) as NodeSpec;
      if (spec === specs[0] && effects.incarnation === 0) cache.beginRun();
      const disk = durable?.disk ?? firstDisk(spec);
      const state: ProgramState = {
        life: begin({ spec, cache }, disk.disk, planFor(machine, spec.id), effects),
        program: spec.program,
        restartMs: spec.restartMs,
        disk,
        losses: disk.losses,
        shown: NOTHING,
        said: [],
        operations: new Operations(),
        blocked: [],
        ended: null,
        ...firstPhase(spec.role, effects),
        ...(spec.role?.server?.isUnderTest && !machine.spares_servers && { isTestedServer: true }),
      };
      if (state.phase !== 'waiting') launchInTurn(state, effects);
      return state;
    },
    // A message is named after its content (`GET`, `EVALSHA`), so one handler serves every name.
    onMessage: new Proxy(
      {},
      { get: (_, name) => (typeof name === 'string' ? onMessage : undefined) },
    ),
    kernel,
    onTimer: {
      retransmit: (state: ProgramState, effects: Actions, direction: string) =>
        take(state, { kind: 'part', from: effects.self, part: timeoutOf(direction) }, effects),
      wake: (state: ProgramState, effects: Actions) => take(state, { kind: 'wake' }, effects),
      restart: (state: ProgramState, effects: Actions) => replace(state, effects),
      probe,
      form,
      resumed: (state: ProgramState, effects: Actions) =>
        take(state, { kind: 'signal', name: 'SIGCONT' }, effects),
      begin(state: ProgramState, effects: Actions): void {
        state.phase = 'starting';
        launchInTurn(state, effects);
      },
      launch(state: ProgramState, effects: Actions): void {
        delete state.isStaggered;
        launch(state, byId.get(effects.self) as NodeSpec, effects);
      },
      input: (state: ProgramState, effects: Actions, text: string) =>
        writeToInput(state, text, effects),
      quiet: (state: ProgramState, effects: Actions) =>
        take(state, { kind: 'signal', name: 'SIGTERM' }, effects),
    },
    noticesPause,
    corrupt: corruptAmong(byId),
    onRequest() {},
    onPersisted(state: ProgramState, token: number, effects: Actions): void {
      const call = state.blocked[0]?.token === token ? state.blocked.shift() : undefined;
      for (const note of call?.ends ?? []) state.operations.add(note);
      const { shown, end } = call?.after ?? {};
      if (shown !== undefined) state.shown = shown;
      if (end !== undefined) endProcess(state, end, false, effects);
      else if (call?.isStall !== true) take(state, { kind: 'synced' }, effects);
    },
    observe: (state: ProgramState) => serverObservation(state) ?? plainObservation(state),
    takesPuts: false,
    summary: ({ said }: ProgramState) => said.at(-1) ?? '',
    describe: ({ items = [], datagram, stream }: Message) =>
      datagram === undefined
        ? describePart({ items, up: true, ...stream })
        : `:${datagram.port} ${shortText(datagram.data, 60)}`,
    versions: Math.max(...specs.map(({ versions }) => versions.length)),
    onStop(state: ProgramState, effects: Actions): void {
      state.isStopping = true;
      const name = byId.get(effects.self)?.stopSignal ?? 'SIGTERM';
      take(state, { kind: 'signal', name }, effects);
      if (state.ended !== null || state.isStaggered) effects.exit?.();
    },
    onKill(state: ProgramState, effects: Actions): void {
      take(state, { kind: 'hang up' }, effects);
      // The page cache outlives the process, which may have ended by itself before.
      const slowCall = state.blocked.find(({ after }) => after !== undefined);
      const written = slowCall?.disk.disk ?? state.life.written();
      if (written.digest === 0 && slowCall === undefined) return;
      state.disk = new StoredDisk(written);
      effects.persist({ barrier: false });
    },
    onPowerLoss(
      state: ProgramState,
      loss: PowerLoss<ProgramState>,
      effects: Actions,
    ): Partial<ProgramState> {
      const { life } = state;
      const waiting = reachedCalls(state).map(({ disk }) => disk.disk);
      const cached = { written: life.written(), waiting, plan: life.harsh };
      return { disk: losePower(cached, loss, effects) };
    },
    takeSteps: (step: () => boolean) =>
      isolated(() => {
        stepsBeganMs = realMs();
        if (allOwnHave(specs, 'ownStepLimit')) while (step());
        else takeStepsInTime(step, explainTimeout, slowness);
      }),
    isPauseDue: () => realMs() - stepsBeganMs >= PAUSE_AFTER_MS,
    nodeBuild: NODE_BUILD,
    hostFacts: ({ life }: ProgramState) => life.hostFacts?.(),
    costs: ({ life }: ProgramState) => life.costs,
    streams: ({ life }: ProgramState) => life.streams(),
  };
  return protocol as unknown as AnyProtocol;
}

/** Starts a process of the node's command in place of the one that has ended. */
function replace(state: ProgramState, effects: Actions, step?: number, disk?: Disk): void {
  const { spec, cache, lastExit } = placeOf(state.life);
  state.life = begin(
    { spec, cache, step, lastExit: state.ended ?? lastExit },
    disk ?? state.life.written(),
    state.life.harsh,
    effects,
  );
  Object.assign(state, { ended: null, blocked: [], losses: [], shown: NOTHING });
  delete state.reporter;
  launch(state, spec as NodeSpec, effects);
}

/** The last process may have started, connected and ended at this same time, as in `a && b`. */
function startInput(effects: Actions): Input {
  const keys = effects.keysUnderWay?.() ?? [];
  const connections = tcp.highestCount(effects.self, momentOf(effects).steady, keys);
  return connections === 0 ? { kind: 'start' } : { kind: 'start', connections };
}

function launch(state: ProgramState, { role }: NodeSpec, effects: Actions): void {
  const isLast = stepAfter(state.life, { code: 0 }) === null;
  take(state, startInput(effects), effects);
  // The setup leaves the disks of a cluster that is formed.
  if (isLast && role?.server?.form && state.phase === 'starting' && !role.prepared?.disk) {
    state.forming = formingFrom(role.server, 0);
    return;
  }
  if (isLast && probesOf(role?.server)) return probe(state, effects);
  const url = isLast ? healthUrlOf(role) : null;
  const isWatched = state.phase === 'starting' || role?.minUptimeUs !== undefined;
  if (isWatched && url !== null) take(state, { kind: 'health', url }, effects);
}

/** Runs the host's next command. After the last one, its probes begin. */
function form(state: ProgramState, effects: Actions): void {
  const command = commandOf(state, serverOf(state.life) as RunningServer);
  if (command !== null) return take(state, command, effects);
  delete state.forming;
  probe(state, effects);
}

function probe(state: ProgramState, effects: Actions): void {
  for (const part of localSegments(state, serverOf(state.life) ?? {}, effects))
    take(state, { kind: 'part', from: effects.self, part: addressed(part, state.life) }, effects);
}

export function writeToInput(state: ProgramState, text: string, effects: Actions): void {
  take(state, { kind: 'stdin', text }, effects);
}

function isRunning(state: ProgramState): boolean {
  const { ended, phase, life, isStaggered } = state;
  if (ended !== null || afterSlowCalls(state)?.end !== undefined) return false;
  return phase !== 'waiting' && !isStaggered && life.lastTick.haltedBy === null;
}

/** `error-reply` spares probes, stand-ins, and what the servers of a cluster ask each other. */
function mayFail(caller: NodeSpec | undefined, server: NodeSpec | undefined): boolean {
  if (caller === undefined || caller === server || caller.versions[0]?.isStandIn) return false;
  return caller.role?.server === undefined || server?.role?.server === undefined;
}

function receive(
  state: ProgramState,
  from: NodeId,
  message: Message,
  effects: Actions,
  isCaller: boolean,
): void {
  const { stream, items = [], got = 0, datagram } = message;
  if (state.life.lastTick.haltedBy === 'crash') return;
  if (datagram !== undefined) {
    take(state, { kind: 'datagram', from, datagram }, effects);
  } else if (stream !== undefined && isRunning(state)) {
    const { key, up, reset = false } = stream;
    const nextInMs = effects.nextPartInMs ?? Infinity;
    const part = { key, up, reset, items, got, nextInMs };
    take(state, { kind: 'part', from, part }, effects, up && isCaller);
  } else if (stream !== undefined && stream.reset !== true && needsReset({ items, got })) {
    // The process has exited, so its kernel resets the connection.
    effects.send(from, { type: 'Reset', stream: { key: stream.key, up: !stream.up, reset: true } });
  }
}

/** Gives a program an input, and applies its outputs as effects of the engine. */
function take(state: ProgramState, input: Input, effects: Actions, isCall = false): void {
  if (!isRunning(state)) return;
  const isExposed = effects.isStarting !== true || isStartUnderTest(state);
  const { life } = state;
  const usual = momentOf(effects, state.setupMs, isExposed);
  const isSlow = life.harsh.slow_storage !== undefined && effects.isWithinDuration === true;
  const moment: Moment = isSlow ? { ...usual, isStorageSlow: true } : usual;
  if (effects.isStarting !== true) life.endStartup?.();
  if (input.kind === 'part' && effects.hasIntactStreams === true) {
    life.byteOrder?.checkReceived(input.from, input.part, input.part.items, life);
  }
  const errors = new ErrorReplies(life, effects);
  const passed = isCall && input.kind === 'part' ? errors.inputFor(input) : input;
  const outputs = takeSurviving(state, passed, moment, effects);
  effects.showTick?.({ life, index: life.version - 1, input, outputs } satisfies ShownTick);
  effects.addWork?.(workOfStep(life, input, outputs));
  for (const [effect, place] of outputs.hits ?? []) effects.noteHit?.(effect, place);
  if (outputs.hasDiskError && moment.diskError !== null)
    effects.noteHit?.(moment.diskError === 'EIO' ? 'failing' : 'full');
  const { wakeAt, end, harsh, logs, fileCalls } = outputs;
  const { said: lines, shown, notes } = readReports(state, outputs, effects.self);
  if (effects.isStarting === true) noteStartLines(state, lines);
  const server = serverOf(life);
  const briefs = server === undefined ? lines : readLog(state, server, lines);
  if (state.reports !== undefined) advancePhase(state, outputs);
  for (const act of errors.actsOf(outputs)) {
    if (act.kind === 'part')
      life.byteOrder?.noteSent(act.to, act.message.stream, act.message.items);
    if (receiveLocal(state, act)) continue;
    if (act.kind === 'part') effects.send(act.to, act.message);
    else if (act.kind === 'stdout')
      (placeOf(state.life).spec as NodeSpec).pipe?.(state, act.text, effects);
    else if (act.kind === 'datagram') {
      effects.send(act.to, { type: 'Datagram', datagram: act.datagram });
    } else beginCall(state, act, moment.steady, effects);
  }
  if (fileCalls && isExposed) effects.madeFileCalls?.(fileCalls.made, fileCalls.failpoints);
  for (const one of harsh)
    effects.log({ event: 'machine', context: { host: effects.self, ...one } });
  state.said = briefs === lines ? lines : briefs.filter((brief) => brief !== null);
  for (const [i, text] of lines.entries()) {
    const brief = briefs[i] ?? null;
    effects.log({ event: 'printed', context: brief === text ? { text } : { text, brief } });
  }
  for (const one of logs) effects.log(one);
  if (outputs.received !== undefined) effects.archive?.(outputs.received);
  for (const note of notes) {
    const sync = note.input === null ? state.blocked.at(-1) : undefined;
    if (sync === undefined) state.operations.add(note);
    else sync.ends.push(structuredClone(note));
  }
  if (shown !== null) show(state, shown);
  checkSimulated(state, end, effects.self);
  if (server && outputs.commandEnd) endCommand(state, server, outputs.commandEnd);
  if (end !== null) {
    const isKilled = input.kind === 'hang up';
    const later = isKilled ? undefined : afterSlowCalls(state);
    if (later !== undefined) later.end = end;
    else if (endProcess(state, end, isKilled, effects)) return;
  }
  if (wakeAt !== null) wakeIn(end === null ? wakeAt - moment.steady : Infinity, effects);
}

/** Returns whether another process has taken its place at once. */
function endProcess(state: ProgramState, end: End, isKilled: boolean, effects: Actions): boolean {
  const { life } = state;
  const server = serverOf(life);
  const next = stepAfter(life, end);
  const mayGoOn = !isKilled && state.isStopping !== true;
  if (server && next === null && !isKilled) noteExit(state, server, end, effects);
  const repaired = mayGoOn && next === null ? diskAfterRefusal(life, end, effects) : undefined;
  if (mayGoOn && (next !== null || repaired !== undefined)) {
    if (end.error !== undefined) {
      effects.log({ event: 'printed', context: { text: end.error } });
      if (effects.isStarting === true) noteStartLines(state, [end.error]);
    }
    replace(state, effects, next ?? undefined, repaired);
    return true;
  }
  state.ended = end;
  // A program that has finished its work successfully is not restarted.
  const isOver = !isKilled && (end.isDone !== true || end.code !== 0);
  if (state.isStopping === true) effects.exit?.();
  else if (isOver && state.restartMs !== null)
    effects.setTimer('restart', state.restartMs, state.restartMs);
  return false;
}

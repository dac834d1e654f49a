/** Decides which exits a supervisor excuses, and counts them. */
import { runFact, type NodeView, type RunFact, type World } from '../../../engine/index.ts';
import { maskSecrets } from '../../../support/io/index.ts';
import { isApplication, placeOf, stepAfter } from '../phases/processes.ts';
import { MIN_UPTIME_US, showsReadiness } from '../phases/state.ts';
import { programOn, type ProgramState } from '../protocol.ts';
import { hasHadFault } from '../servers/running.ts';
import { crashIdentity } from './crash-key.ts';
import { exitKindOf } from './exit-kind.ts';

/** Why a supervisor does not excuse an exit. */
export type Unexcused = 'defect' | 'in service' | 'no fault';

/** What is known of the latest process of a supervised node. */
interface Watched {
  readonly id: object;
  /** It has passed its `ready`. */
  readonly isReady: boolean;
  readonly hasListened: boolean;
  /** When it will have had its `min_uptime`; Infinity while a fault may hold up its start. */
  readonly upAt: number;
  /** For each node that it has dialled: until when it may be waiting for that node to start. */
  readonly waitsUntil: ReadonlyMap<number, number>;
  readonly exit: 'none' | 'excused' | 'left to no-exit' | Unexcused;
}

/** The node has accepted a connection, so a later refusal is no part of its start. */
const REACHED = -1;

const NEW_PROCESS: Omit<Watched, 'id'> = {
  isReady: false,
  hasListened: false,
  upAt: Infinity,
  waitsUntil: new Map(),
  exit: 'none',
};

/**
 * No supervisor excuses a defect. Under `only: 'start'`, any other exit is excused until the
 * process has started:
 *
 * 1. A server has started when it is ready.
 * 2. A worker, which never listens, has started after `min_uptime` without faults. After a fault,
 *    that time begins with the next message, because the worker may be waiting for a lost reply.
 * 3. A job, or an earlier step of a command such as `migrate && start`, is all start.
 *
 * For example, a worker begins at 0 s, a partition lasts from 0.5 to 4 s, and a reply arrives at
 * 5 s. Its exit is excused until 6 s.
 *
 * A plain `restart` excuses an exit after a fault, or during the start. Without a fault, a process
 * is also starting while another program is not ready, or has only refused its connections.
 */
export class SupervisedExits {
  /** One for each excused exit. Forks share all fields, so they are replaced and never changed. */
  facts: readonly RunFact[] = [];
  private processes: ReadonlyMap<number, Watched> = new Map();
  /** The programs that have been ready. After the start-up, all others are workers. */
  private servers: readonly string[] = [];
  private struck: World['struck'] = null;

  /** Call it after each event of a node that has a supervisor. */
  afterEvent(world: World, node: number): void {
    if (world.struck !== this.struck) this.interruptStarts(world);
    const state = programOn(world.nodes[node]);
    if (state === null || state.phase === 'waiting') return;
    if (!isApplication(state.life)) return;
    const isNew = this.processes.get(node)?.id !== state.life.id;
    if (isNew) this.set(node, { ...NEW_PROCESS, id: state.life.id });
    this.noteListening(node, state);
    this.noteReply(world, node, state);
    const process = this.processes.get(node) as Watched;
    if (process.exit !== 'none') return;
    if (state.ended !== null && state.ended.code !== 0) {
      const kind = exitKindOf(state.ended, state, world.lastFault !== null);
      let exit = kind === 'defect' ? kind : this.judgeExit(world, state, process);
      // That check reports such an error also after a fault, and one id should name one bug.
      if (exit === 'no fault' && kind === 'unhandled' && process.hasListened && hasNoExit(world))
        exit = 'left to no-exit';
      this.set(node, { ...process, exit });
      const { key } = crashIdentity(state.program, state.ended, state.life.lastTick);
      if (exit === 'excused')
        this.facts = [...this.facts, runFact('exit-excused', maskSecrets(key))];
      return;
    }
    if (process.isReady) return;
    const ownUptimeUs = placeOf(state.life).spec.role?.minUptimeUs;
    if (showsReadiness(state.life.lastTick)) {
      this.servers = [...this.servers, state.program];
      this.set(node, { ...process, isReady: true });
    } else if (process.upAt === Infinity && (isNew || world.sender >= 0)) {
      if (ownUptimeUs !== undefined && !isHealthy(world)) return;
      this.set(node, { ...process, upAt: world.now + (ownUptimeUs ?? MIN_UPTIME_US) });
    }
  }

  /** Null unless the node's process has ended in a way that its supervisor does not excuse. */
  unexcusedAt(node: number): Unexcused | null {
    const exit = this.processes.get(node)?.exit ?? 'none';
    return exit === 'none' || exit === 'excused' || exit === 'left to no-exit' ? null : exit;
  }

  fork(): SupervisedExits {
    return Object.assign(new SupervisedExits(), this);
  }

  private judgeExit(
    world: World,
    { life, program }: ProgramState,
    process: Watched,
  ): Watched['exit'] {
    if (stepAfter(life, { code: 0 }) !== null) return 'excused';
    const { ready, minUptimeUs } = placeOf(life).spec.role ?? {};
    const hasLasted = !world.isStarting && world.now >= process.upAt;
    if (minUptimeUs !== undefined) {
      const isWorker = ready === 'listens' && !this.servers.includes(program);
      return process.isReady || (isWorker && hasLasted) ? 'in service' : 'excused';
    }
    const isWaiting = world.isStarting || process.waitsUntil.values().some((at) => world.now < at);
    if (isWaiting || hasHadFault(world)) return 'excused';
    return process.isReady || hasLasted ? 'no fault' : 'excused';
  }

  private noteListening(node: number, { life }: ProgramState): void {
    const process = this.processes.get(node) as Watched;
    if (life.lastTick.hasServer && !process.hasListened)
      this.set(node, { ...process, hasListened: true });
  }

  /** A proxy accepts a connection for a closed port, so a reply alone shows nothing. */
  private noteReply({ sender, nodes, now }: World, node: number, { life }: ProgramState): void {
    const process = this.processes.get(node) as Watched;
    const input = life.lastInput;
    if (sender < 0 || input.kind !== 'part' || input.part.up) return;
    if (process.waitsUntil.get(sender) === REACHED) return;
    const listens = (programOn(nodes[sender])?.life.servers().size ?? 0) > 0;
    // A node that listens on another port may be about to open this one, or may never do so.
    const refusedUntil = listens ? now + MIN_UPTIME_US : Infinity;
    const until = listens && input.part.reset !== true ? REACHED : refusedUntil;
    this.set(node, { ...process, waitsUntil: new Map(process.waitsUntil).set(sender, until) });
  }

  /** Resets the uptime of each process that had not yet started at the first new fault. */
  private interruptStarts({ struck, now }: World): void {
    let faultAt = now;
    for (let link = struck; link !== null && link !== this.struck; link = link.before) {
      faultAt = link.at ?? faultAt;
    }
    this.struck = struck;
    for (const [node, process] of this.processes) {
      if (process.upAt > faultAt) this.set(node, { ...process, upAt: Infinity });
    }
  }

  private set(node: number, process: Watched): void {
    this.processes = new Map(this.processes).set(node, process);
  }
}

const hasNoExit = ({ config }: World): boolean =>
  config.invariants.some(({ id }) => id === 'service/no-exit');

/** Whether the network has no fault, and every node runs or has finished its work. */
function isHealthy({ network, nodes }: World): boolean {
  const isWell = (node: NodeView): boolean =>
    node.status === 'up' && (programOn(node)?.ended?.code ?? 0) === 0;
  return network.inForce.length === 0 && nodes.every(isWell);
}

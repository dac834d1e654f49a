/** Decides which exits a supervisor excuses, and counts them. */
import { runFact, type NodeView, type RunFact, type World } from '../../../engine/index.ts';
import { maskSecrets } from '../../../support/io/index.ts';
import { isApplication, placeOf, stepAfter } from '../phases/processes.ts';
import { showsReadiness } from '../phases/state.ts';
import { programOn, type ProgramState } from '../protocol.ts';
import { crashIdentity } from './crash-key.ts';
import { exitKindOf } from './exit-kind.ts';

/** Why a supervisor does not excuse an exit. */
type Unexcused = 'defect' | 'in service';

/** What is known of the latest process of a supervised node. */
interface Watched {
  readonly id: object;
  /** It has passed its `ready`. */
  readonly isReady: boolean;
  /** When it will have had its `min_uptime`; Infinity while a fault may hold up its start. */
  readonly upAt: number;
  readonly exit: 'none' | 'excused' | Unexcused;
}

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
    if (isNew) this.set(node, { id: state.life.id, isReady: false, upAt: Infinity, exit: 'none' });
    const process = this.processes.get(node) as Watched;
    if (process.exit !== 'none') return;
    if (state.ended !== null && state.ended.code !== 0) {
      const usual = this.hasStarted(world, state, process) ? 'in service' : 'excused';
      const kind = exitKindOf(state.ended, state, world.lastFault !== null);
      const exit = kind === 'defect' ? kind : usual;
      this.set(node, { ...process, exit });
      const { key } = crashIdentity(state.program, state.ended, state.life.lastTick);
      if (exit === 'excused')
        this.facts = [...this.facts, runFact('exit-excused', maskSecrets(key))];
      return;
    }
    const minUptimeUs = placeOf(state.life).spec.role?.minUptimeUs;
    if (minUptimeUs === undefined || process.isReady) return;
    if (showsReadiness(state.life.lastTick)) {
      this.servers = [...this.servers, state.program];
      this.set(node, { ...process, isReady: true });
    } else if (process.upAt === Infinity && (isNew || world.sender >= 0) && isHealthy(world)) {
      this.set(node, { ...process, upAt: world.now + minUptimeUs });
    }
  }

  /** Null unless the node's process has ended in a way that its supervisor does not excuse. */
  unexcusedAt(node: number): Unexcused | null {
    const exit = this.processes.get(node)?.exit;
    return exit === 'defect' || exit === 'in service' ? exit : null;
  }

  fork(): SupervisedExits {
    return Object.assign(new SupervisedExits(), this);
  }

  private hasStarted(world: World, { life, program }: ProgramState, process: Watched): boolean {
    if (stepAfter(life, { code: 0 }) !== null) return false;
    if (process.isReady) return true;
    const mayBeWorker = placeOf(life).spec.role?.ready === 'listens' && !world.isStarting;
    return mayBeWorker && !this.servers.includes(program) && world.now >= process.upAt;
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

/** Whether the network has no fault, and every node runs or has finished its work. */
function isHealthy({ network, nodes }: World): boolean {
  const isWell = (node: NodeView): boolean =>
    node.status === 'up' && (programOn(node)?.ended?.code ?? 0) === 0;
  return network.inForce.length === 0 && nodes.every(isWell);
}

/**
 * Leads the replicas of one run through its phases. After the load they must converge three times:
 * as they are, after one more edit each, and with a new replica. Each later phase could repair what
 * an earlier one looks for.
 */
import { EventKind, ModuleError, type PendingEvent, type World } from '../../engine/index.ts';
import { NEWCOMER } from '../../scenario/index.ts';
import { arm, deadPeerOf, isImpaired, recoveryUs } from '../cluster/index.ts';
import { checkExit, FIRST_EDIT_US, firstStepsOf, isComplete } from './first-edit.ts';
import type { FirstStep } from './first-edit.ts';
import type { Entry } from './journal.ts';
import { requestsOf } from './plan.ts';
import { Replica, RETRY_US, type Task } from './replica.ts';
import { disorder, symptomsOf, type Symptom, type View } from './symptoms.ts';
import type { Test } from './test.ts';

type Driver = NonNullable<World['driver']>;
type Phase =
  | ('start' | 'first edit' | 'load')
  | ('settling' | 'last edits' | 'newcomer')
  /** A new replica shows whether the server still has what all others have lost. */
  | ('seeking losses' | 'done');

const SEEKING_US = 10_000_000;

export class ReplicasDriver implements Driver {
  readonly test: Test;
  phase: Phase = 'start';
  journal: Entry[] = [];
  /** Null until the run has a verdict, and if a lasting fault prevents one. */
  symptoms: readonly Symptom[] | null = null;
  /** The replicas have converged, but on different orders. */
  hasOrdersDiffer = false;
  private replicas: readonly Replica[];
  private newcomer: Replica;
  private firstSteps: readonly FirstStep[];
  /** When this phase ends at the latest. */
  private deadline = Infinity;
  private lastEdits = 0;

  constructor(test: Test) {
    this.test = test;
    this.replicas = test.replicas.map((host) => new Replica(test, host));
    this.newcomer = new Replica(test, NEWCOMER);
    this.firstSteps = firstStepsOf(test);
  }

  get hasConnections(): boolean {
    return this.replicas.some(({ hasConnected }) => hasConnected);
  }

  /** Call it once the programs are ready, until it returns true. The load then begins. */
  advanceStart(world: World): boolean {
    if (this.phase === 'start') {
      for (const replica of this.all()) replica.takeOver(world);
      this.enter(world, 'first edit', world.now + FIRST_EDIT_US);
    } else {
      const [step, ...later] = this.firstSteps as [FirstStep, ...FirstStep[]];
      if (!isComplete(step, this.replicas, world.now >= this.deadline)) return false;
      this.firstSteps = later;
    }
    const [next] = this.firstSteps;
    if (next === undefined) this.beginLoad(world);
    else this.replicas[next.by]?.assign(world, [{ at: world.now, ...next.request }]);
    return next === undefined;
  }

  afterEvent(world: World, event: PendingEvent): void {
    if (this.phase === 'start' || this.phase === 'done') return;
    const isFault = event.kind === EventKind.fault;
    const hit = this.all().filter(({ host }) => isFault || host === world.nodeIds[event.actor]);
    for (const replica of hit) replica.follow(world, event, this.journal);
    if (hit.length === 0) return;
    if (this.phase === 'first edit') for (const replica of hit) checkExit(world, replica);
    else if (this.phase === 'load') this.endLoad(world);
    else if (this.phase === 'seeking losses') this.seekLosses(world);
    else this.converge(world);
  }

  isBusy(world: World): boolean {
    // A fault may wait for a condition that never comes.
    if (this.phase === 'load') return world.nextTime() <= this.deadline + recoveryUs(world);
    return this.phase !== 'done' && !world.isStarting;
  }

  fork(): ReplicasDriver {
    return Object.assign(new ReplicasDriver(this.test), this, {
      replicas: this.replicas.map((replica) => replica.fork()),
      newcomer: this.newcomer.fork(),
      journal: [...this.journal],
    });
  }

  private all(): Replica[] {
    return [...this.replicas, this.newcomer];
  }

  private enter(world: World, phase: Phase, deadline: number): void {
    const node = world.nodeIds.indexOf(NEWCOMER);
    if (world.nodes[node]?.state === null) {
      throw new ModuleError('faults', 'the workload', `a fault has hit ${NEWCOMER}; leave it out`);
    }
    this.phase = phase;
    this.deadline = deadline;
    // This event only lets the driver see the time.
    arm(world, node, 'quiet', deadline - world.now);
  }

  private beginLoad(world: World): void {
    const { seed, lastsUs = 0 } = world.config;
    const requests = requestsOf(this.test, seed, lastsUs);
    for (const [i, replica] of this.replicas.entries()) {
      const own = requests.filter(({ client }) => client === i + 1);
      replica.assign(
        world,
        own.map(({ at, body }) => ({ at: world.now + at, ...body }) as Task),
      );
    }
    this.enter(world, 'load', world.now + lastsUs);
  }

  private endLoad(world: World): void {
    if (world.now < this.deadline || world.faultsPending > 0) return;
    const at = world.now + (world.config.quietUs ?? 0);
    for (const replica of this.replicas) replica.assign(world, [{ at, type: 'open' }]);
    this.enter(world, 'settling', at + recoveryUs(world));
  }

  private converge(world: World): void {
    const replicas = this.phase === 'newcomer' ? this.all() : this.replicas;
    const isLate = world.now >= this.deadline;
    if (this.phase === 'last edits' && !isLate) this.retryLastEdits(world);
    if (!isLate && !replicas.every(({ isIdle }) => isIdle)) return;
    const views = replicas.map((replica) => this.viewOf(world, replica, isLate));
    const symptoms = symptomsOf(views, this.journal, this.test.config.ordered === true);
    if (symptoms.length === 0) this.advance(world, views);
    else if (isLate) this.fail(world, symptoms);
  }

  private viewOf(world: World, replica: Replica, isLate: boolean): View {
    const { host, session, elements, pending, failure } = replica;
    // An edit of the load may fail. Only the last one is tried until it succeeds.
    const obstacle = this.phase === 'last edits' ? this.obstacleOfLastEdit(replica) : null;
    const blockedBy = (elements === null ? failure : obstacle) ?? pending[0] ?? null;
    return {
      host,
      session,
      elements,
      blockedBy,
      deadPeer: isLate ? deadPeerOf(world, host) : null,
    };
  }

  private advance(world: World, views: readonly View[]): void {
    const deadline = world.now + recoveryUs(world);
    if (this.phase === 'settling') {
      for (const replica of this.replicas) this.editAgain(world, replica, world.now);
      this.enter(world, 'last edits', deadline);
    } else if (this.phase === 'last edits') {
      this.newcomer.assign(world, [{ at: world.now, type: 'open' }]);
      this.enter(world, 'newcomer', deadline);
    } else {
      this.symptoms = [];
      this.hasOrdersDiffer = disorder(views).length > 0;
      this.phase = 'done';
    }
  }

  private editAgain(world: World, replica: Replica, at: number): void {
    const element = `last${++this.lastEdits}`;
    replica.assign(world, [
      { at, type: 'add', element },
      { at, type: 'saved' },
    ]);
  }

  /** What has failed, or the last `add` if its process has ended since it began. */
  private obstacleOfLastEdit({ host, session, failure }: Replica): Entry | null {
    const last = this.journal.findLast(
      (one) => one.host === host && one.call === 'add' && one.step === 'begins',
    );
    return failure ?? (last === undefined || last.session === session ? null : last);
  }

  private retryLastEdits(world: World): void {
    for (const replica of this.replicas) {
      if (!replica.isIdle || this.obstacleOfLastEdit(replica) === null) continue;
      this.editAgain(world, replica, world.now + RETRY_US);
    }
  }

  private fail(world: World, symptoms: readonly Symptom[]): void {
    const mayBeOnServer = this.phase !== 'newcomer' && symptoms.some(({ key }) => key === 'lost');
    this.symptoms = isImpaired(world) ? null : symptoms;
    this.phase = 'done';
    if (this.symptoms === null || !mayBeOnServer) return;
    this.newcomer.assign(world, [{ at: world.now, type: 'open' }]);
    this.enter(world, 'seeking losses', world.now + SEEKING_US);
  }

  private seekLosses(world: World): void {
    if (world.now < this.deadline) return;
    const found = this.newcomer.elements ?? [];
    const renamed = (this.symptoms ?? []).map((one): Symptom => {
      if (one.key !== 'lost' || !found.includes(one.edit.element)) return one;
      return { ...one, key: 'does not arrive', other: NEWCOMER };
    });
    this.symptoms = renamed;
    this.phase = 'done';
  }
}

/** Disk faults: faked fsync, torn or lost writes, corruption, and slow, full or failing disks. */
import {
  crash,
  EventKind,
  hastenSync,
  kill,
  noteHit,
  startSync,
  type Disk,
  type FaultSpan,
  type World,
} from '../../engine/index.ts';
import { downUntilEnd, targetsOf, victims } from './nodes.ts';
import type { CorruptFault, DiskFault, Fault } from '../fault.ts';
import { drawFault, namesOf, resolveNodes } from '../nodes.ts';
import type { Performed } from '../performed.ts';
import { addSetting, addSpan, dropSpans, endSpan, spansOf } from '../spans.ts';

type Problem = Exclude<DiskFault['problem'], 'lose-unsynced'>;

/** The field of a disk's faults that each problem sets, apart from `slow`. */
const flags = {
  'lying-fsync': 'lyingFsync',
  'torn-write': 'tornWrite',
  'corrupt-entry': 'corruptEntry',
  full: 'full',
  failing: 'failing',
} as const;

const problems: readonly Problem[] = [
  'lying-fsync',
  'torn-write',
  'corrupt-entry',
  'slow',
  'full',
  'failing',
];

/** A program counts in milliseconds, so its times may be off by this much. */
const ROUNDING_US = 2;

const spanOf = (problem: Problem, node: string): string => `disk ${problem} ${node}`;

export function performDisk(world: World, fault: DiskFault): Performed {
  const { problem } = fault;
  if (problem === 'lose-unsynced') {
    const { running, down } = targetsOf(world, fault.nodes);
    const lost = victims(world, running, fault.limit);
    for (const node of lost) crash(world, node);
    return downUntilEnd(world, fault, lost, down);
  }
  const actors = resolveNodes(world, fault.nodes);
  for (const node of actors) begin(world, node, problem, fault);
  const done = { ...fault, nodes: namesOf(world, actors) };
  return { done, undo: actors.length === 0 ? null : { kind: 'end', what: 'disk', fault: done } };
}

/** A protocol whose nodes have files. It returns their durable fields with the damage. */
interface WithFiles {
  corrupt?(node: string, fields: object, choose: (bound: number) => number): object;
}

export function performCorrupt(world: World, fault: CorruptFault): Performed {
  const { running, down } = targetsOf(world, fault.nodes);
  const actors = victims(world, running);
  const [protocol, choose] = [
    world.protocol as WithFiles,
    (bound: number) => drawFault(world, bound),
  ];
  for (const node of actors) {
    kill(world, node);
    const { id, disk } = world.own(node);
    damage(world, node, () => {
      if (protocol.corrupt === undefined) disk.damage(choose);
      else if (disk.content !== null) disk.settle(protocol.corrupt(id, disk.content, choose));
    });
  }
  return downUntilEnd(world, fault, actors, down);
}

/** An action may find nothing to damage. */
function damage(world: World, node: number, action: () => unknown): void {
  const { id, disk } = world.own(node);
  if (disk.changes(action)) noteHit(world, 'damage', id);
}

/** Ends one fault. Its problem stays where another fault has the same. */
export function endDiskFault(world: World, fault: DiskFault): void {
  const problem = fault.problem as Problem;
  for (const index of resolveNodes(world, fault.nodes)) {
    const others = endSpan(world, spanOf(problem, world.own(index).id), fault.byUs);
    if (others.length === 0) end(world, index, problem);
    else if (problem === 'slow') setDelay(world, index, longestOf(others));
  }
}

/** Ends all problems of all disks. Returns the nodes that had one. */
export function healDisks(world: World): string[] {
  const healed = [...world.nodes.keys()].filter((index) => {
    const { disk, id } = world.own(index);
    disk.failpoints = disk.failpoints.filter(({ point }) => point.left === 0);
    for (const problem of problems) dropSpans(world, spanOf(problem, id));
    return problems.filter((problem) => end(world, index, problem)).length > 0;
  });
  return namesOf(world, healed);
}

export function problemsOf(disk: Disk): Problem[] {
  return problems.filter((problem) => hasProblem(disk, problem));
}

function hasProblem({ faults }: Disk, problem: Problem): boolean {
  return problem === 'slow' ? faults.slowUs > 0 : faults[flags[problem]] === true;
}

function begin(world: World, index: number, problem: Problem, fault: DiskFault): void {
  const { disk, status, id } = world.own(index);
  const name = spanOf(problem, id);
  if (!hasProblem(disk, problem)) dropSpans(world, name);
  if (problem === 'slow') {
    const { byUs = 0 } = fault;
    addSetting(world, name, fault, byUs);
    setDelay(world, index, Math.max(byUs, longestOf(spansOf(world, name))));
    return;
  }
  addSpan(world, name, fault);
  // A running node's next write would hide the damage, so it is applied at the next crash.
  if (problem === 'corrupt-entry' && status === 'down')
    damage(world, index, () => disk.damage((bound) => drawFault(world, bound)));
  else disk.faults[flags[problem]] = true;
}

/** Returns whether there was something to end. */
function end(world: World, index: number, problem: Problem): boolean {
  const node = world.own(index);
  const { disk } = node;
  if (!hasProblem(disk, problem)) return false;
  if (problem === 'slow') setDelay(world, index, 0);
  else if (problem === 'failing') delete disk.faults.failing;
  else disk.faults[flags[problem]] = false;
  if (problem === 'lying-fsync') disk.flush();
  if (problem === 'full' || problem === 'failing') startSync(world, node);
  return true;
}

function longestOf(spans: readonly FaultSpan[]): number {
  return Math.max(0, ...spans.map(({ amount }) => amount));
}

/** A sync in progress must not outlive the fault that has slowed it. */
function setDelay(world: World, index: number, slowUs: number): void {
  const node = world.own(index);
  const { disk, id } = node;
  const isFaster = slowUs < disk.faults.slowUs;
  disk.faults.slowUs = slowUs;
  const healAt = nextHealOfDisks(world);
  disk.slowdowns = spansOf(world, spanOf('slow', id))
    .filter(({ amount }) => amount > 0)
    .map(({ amount, untilUs }) => ({ byUs: amount, untilUs: Math.min(untilUs, healAt) }));
  if (!isFaster) return;
  hastenSync(world, node);
  if (slowUs > 0 || disk.lastDueAt <= world.now + world.config.disk.syncUs + ROUNDING_US) return;
  // The program could not foresee this end, and its clocks have moved. So the fault lasts as a
  // stall does, until its call returns.
  disk.stalledUntil = Math.max(disk.stalledUntil, disk.lastDueAt);
  const stall = { kind: 'failpoint', nodes: [id] };
  world.scheduleFault(disk.lastDueAt, { kind: 'end', what: 'failpoint', fault: stall });
}

/** Infinity if none is scheduled. */
function nextHealOfDisks({ schedule }: World): number {
  let first = Infinity;
  schedule.each(({ kind, payload, at }) => {
    const fault = kind === EventKind.fault ? (payload as Fault) : null;
    if (fault?.kind === 'heal' && ['all', 'disks'].includes(fault.what))
      first = Math.min(first, at);
  });
  return first;
}

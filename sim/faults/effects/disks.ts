/** Disk faults: faked fsync, torn or lost writes, corruption, and slow, full or failing disks. */
import { crash, kill, noteHit, startSync, type World } from '../../engine/index.ts';
import { victims } from './nodes.ts';
import type { CorruptFault, DiskFault } from '../fault.ts';
import { drawFault, namesOf, resolveNodes } from '../nodes.ts';
import type { Performed } from '../performed.ts';

export function performDisk(world: World, fault: DiskFault): Performed {
  const { problem } = fault;
  if (problem === 'lose-unsynced') {
    const actors = resolveNodes(world, fault.nodes, ({ status }) => status !== 'down');
    const lost = victims(world, actors, fault.limit);
    for (const node of lost) crash(world, node);
    const nodes = namesOf(world, lost);
    return {
      done: { ...fault, nodes },
      undo: nodes.length === 0 ? null : { kind: 'restart', nodes },
    };
  }
  const actors = resolveNodes(world, fault.nodes);
  for (const node of actors) begin(world, node, problem, fault.byUs ?? 0);
  const done = { ...fault, nodes: namesOf(world, actors) };
  return { done, undo: actors.length === 0 ? null : { kind: 'end', what: 'disk', fault: done } };
}

/** A protocol whose nodes have files. It returns their durable fields with the damage. */
interface WithFiles {
  corrupt?(node: string, fields: object, choose: (bound: number) => number): object;
}

export function performCorrupt(world: World, fault: CorruptFault): Performed {
  const running = resolveNodes(world, fault.nodes, ({ status }) => status !== 'down');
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
  const nodes = namesOf(world, actors);
  return {
    done: { ...fault, nodes },
    undo: nodes.length === 0 ? null : { kind: 'restart', nodes },
  };
}

/** An action may find nothing to damage. */
function damage(world: World, node: number, action: () => unknown): void {
  const { id, disk } = world.own(node);
  if (disk.changes(action)) noteHit(world, 'damage', id);
}

/** Ends one problem of some disks, or with null all problems. Returns the affected nodes. */
export function endDiskProblems(world: World, only: DiskFault | null = null): string[] {
  const actors =
    only === null ? world.nodes.map(({ index }) => index) : resolveNodes(world, only.nodes);
  return namesOf(
    world,
    actors.filter((node) => end(world, node, only?.problem ?? null)),
  );
}

function begin(
  world: World,
  index: number,
  problem: Exclude<DiskFault['problem'], 'lose-unsynced'>,
  byUs: number,
): void {
  const { disk, status } = world.own(index);
  switch (problem) {
    case 'lying-fsync':
      disk.faults.lyingFsync = true;
      break;
    case 'torn-write':
      disk.faults.tornWrite = true;
      break;
    case 'corrupt-entry':
      // A running node's next write would hide the damage, so it is applied at the next crash.
      if (status === 'down')
        damage(world, index, () => disk.damage((bound) => drawFault(world, bound)));
      else disk.faults.corruptEntry = true;
      break;
    case 'slow':
      disk.faults.slowUs = byUs;
      break;
    case 'full':
      disk.faults.full = true;
      break;
    case 'failing':
      disk.faults.failing = true;
      break;
  }
}

/** Returns whether there was something to end. */
function end(world: World, index: number, problem: DiskFault['problem'] | null): boolean {
  const node = world.own(index);
  const { faults } = node.disk;
  const wanted = (one: DiskFault['problem'], isThere: boolean) =>
    isThere && (problem === null || problem === one);
  let ended = false;
  if (problem === null)
    node.disk.failpoints = node.disk.failpoints.filter(({ point }) => point.left === 0);
  if (wanted('lying-fsync', faults.lyingFsync)) {
    faults.lyingFsync = false;
    node.disk.flush();
    ended = true;
  }
  if (wanted('torn-write', faults.tornWrite)) {
    faults.tornWrite = false;
    ended = true;
  }
  if (wanted('corrupt-entry', faults.corruptEntry)) {
    faults.corruptEntry = false;
    ended = true;
  }
  if (wanted('slow', faults.slowUs > 0)) {
    faults.slowUs = 0;
    ended = true;
  }
  if (wanted('full', faults.full)) {
    faults.full = false;
    startSync(world, node);
    ended = true;
  }
  if (wanted('failing', faults.failing === true)) {
    delete faults.failing;
    startSync(world, node);
    ended = true;
  }
  return ended;
}

/** A fork equals a run that was never forked, and neither it nor its parent changes the other. */
import assert from 'node:assert/strict';
import { forkClients, latencyShapes, timed, World } from '../../sim/engine/index.ts';
import type { Director, WorldConfig } from '../../sim/engine/index.ts';
import { Plan, Timeline, type Fault } from '../../sim/faults/index.ts';
import { echoWorld } from '../helpers/worlds/echo.ts';
import { entryWorld } from '../helpers/worlds/entry.ts';
import { difference } from './difference.ts';
import { property, range, type Trial } from './property.ts';

function drawDirector(trial: Trial, faults: readonly Fault[]): Director {
  const chosen = range(1, 3).map(() => trial.pick(faults));
  if (trial.oneIn(2)) {
    const often = { perSecondPpm: 900_000, leastUs: 10_000, mostUs: 90_000 };
    return new Plan({ faults: chosen.map((fault) => ({ fault, ...often })), healAtUs: 2_000_000 });
  }
  return new Timeline(
    chosen.map((fault) => {
      const condition = { type: 'event', index: trial.below(200) } as const;
      return { fault, forUs: 50_000, trigger: { type: 'when', condition, afterUs: 1000 } };
    }),
  );
}

function drawConfig(trial: Trial, protocol: string, faults: readonly Fault[]): WorldConfig {
  const setup = {
    seed: String(trial.below(1000)),
    nodes: 5,
    director: drawDirector(trial, faults),
    network: {
      shape: trial.pick(latencyShapes),
      fifo: trial.oneIn(2),
      duplicatePpm: trial.pick([0, 100_000]),
      regions: [0, 0, 0, 1, 1, 0, 1],
      regionNames: ['eu', 'us'],
    },
  };
  const { config } =
    protocol === 'echo'
      ? echoWorld({ ...setup, clients: 1 }).world
      : entryWorld({ ...setup, protocol, clients: 2 });
  const disk = { syncUs: trial.pick([0, 500, 20_000, 20_000]) };
  return { ...config, disk, ...(trial.oneIn(3) && { bounds: { crashes: 3, epochs: 2 } }) };
}

/** A fault and some events, as a function that does the same in any world. */
function drawStretch(trial: Trial, fault: Fault): (world: World) => void {
  const action = { ...fault, forUs: trial.between(1000, 80_000) };
  const events = trial.between(1, 50);
  const faultAt = trial.below(events);
  return (world) => {
    for (let i = 0; i < events && world.violation === null; i++) {
      const event = i === faultAt ? world.scheduleFault(world.now, action) : world.next();
      if (event !== null) world.perform(event);
    }
  };
}

/** `faults` are for five nodes in the regions `eu` and `us`. */
export function forkProperty(faults: readonly Fault[]): void {
  for (const protocol of ['echo', 'raft', 'multi-paxos', 'pbft']) {
    const name = `${protocol}: forks equal a fresh run, whatever their relatives do`;
    const reaches = ['a message waits for the disk', 'a node is Byzantine', 'a node is down'];
    property(name, { runs: 24, steps: 14, reaches }, (trial) => {
      const config = drawConfig(trial, protocol, faults);
      const create = (): World =>
        new World({ ...config, clients: forkClients(config.clients) }, timed);
      const fresh = create();
      let world = create();
      for (let step = 0; step < trial.steps; step++) {
        const stretch = drawStretch(trial, trial.pick(faults));
        stretch(fresh);
        stretch(world);
        const relatives = [world, world.fork()];
        if (trial.oneIn(2)) relatives.reverse();
        world = relatives[0] as World;
        drawStretch(trial, trial.pick(faults))(relatives[1] as World);
        assert.equal(difference(world, fresh), null);
        for (const { disk, index, status } of world.nodes) {
          const isWaiting = disk.writes.some(({ outbox }) => outbox !== null);
          trial.reach('a message waits for the disk', isWaiting);
          trial.reach('a node is Byzantine', world.isByzantine(index));
          trial.reach('a node is down', status === 'down');
        }
      }
    });
  }
}

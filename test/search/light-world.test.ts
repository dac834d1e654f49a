/** A light world and the engine agree on every built-in protocol. */
import * as fc from 'fast-check';
import { expect } from 'vitest';
import { EventKind, hashPlain, timed, type WorldView } from '../../sim/engine/index.ts';
import { recorderOf } from '../../sim/history/index.ts';
import { catalogue } from '../../sim/load/registry/catalogue.ts';
import { subject } from '../../sim/load/run/index.ts';
import { searchOf } from '../../sim/pipeline/index.ts';
import type { ScenarioInput } from '../../sim/scenario/index.ts';
import { Rng, SearchContext, SHARED_SEED } from '../../sim/search/index.ts';
import { confirm, LightWorld, Origin } from '../../sim/search/light/index.ts';
import { slow } from '../helpers/slow.ts';

const workload = { clients: 2 };
const VARIANTS: readonly Partial<ScenarioInput>[] = [
  {},
  { workload },
  { workload, network_assumptions: { loss: 0.05, duplicate: 0.05 } },
  { workload, bounds: { crashes: 1, restarts: 0, requests: 2 } },
];

function outline(world: WorldView): object {
  const { now, eventIndex, nodes } = world;
  const states = nodes.map((node) => hashPlain(node.incarnation, [node.state, node.durable]));
  return { now, eventIndex, states, outcomes: recorderOf(world)?.outcomes() };
}

/** Takes random steps, of which most are deliveries. */
function walk(world: LightWorld, rng: Rng): void {
  const { messages, nodes, clients, origin } = world;
  for (let left = 200; left > 0 && !world.isOver; left--) {
    const ticket = rng.below(100);
    const { index, timers, state } = rng.among(nodes);
    const ofClients = (clients?.pending() ?? []).filter(
      ({ kind }) => kind !== EventKind.clientTimer,
    );
    if (state === null) world.restart(index);
    else if (ticket === 0) world.crash(index);
    else if (ticket < 5 && origin.commands.length > 0)
      world.request(index, rng.among(origin.commands));
    else if (ticket < 25 && ofClients.length > 0) world.serve(rng.among(ofClients));
    else if (ticket < 92 && messages.length > 0)
      messages.splice(rng.below(messages.length), 1).forEach((one) => world.deliver(one));
    else if (timers.length > 0) world.fire(rng.among(timers));
  }
}

/** Returns the light worlds at the ends of their walks. */
function expectAgreement(scenario: ScenarioInput, numRuns: number): LightWorld[] {
  const { makeWorld, scope } = searchOf(subject(scenario), { seed: SHARED_SEED });
  const context = new SearchContext(makeWorld, scope, SHARED_SEED);
  const ends: LightWorld[] = [];
  const agrees = fc.property(fc.noShrink(fc.nat()), (seed) => {
    const start = new LightWorld(new Origin(context.copy(seed, timed), scope));
    const before = outline(start);
    const light = start.fork();
    walk(light, new Rng(seed));
    const { world, violation } = confirm(context, seed, light.plan);
    expect(outline(light)).toEqual(outline(world));
    expect(light.status === 'suspect').toBe(violation !== null);
    expect(world.usage.refusedBy).toEqual([]);
    expect(outline(start)).toEqual(before);
    ends.push(light);
  });
  fc.assert(agrees, { seed: 1, numRuns });
  return ends;
}

const asynchronous = [...catalogue.protocols.values()]
  .filter((entry) => entry.create([]).assumesSynchrony !== true)
  .map(({ name }) => name);

slow.each(asynchronous)('a walk of %s ends as it does in the engine', (protocol) => {
  const nodes = protocol === 'two-generals' ? 2 : 4;
  const ends = VARIANTS.flatMap((variant) =>
    expectAgreement({ ...variant, protocol, cluster_config: { nodes } }, 5),
  );
  expect(Math.max(...ends.map(({ length }) => length))).toBeGreaterThan(20);
});

slow('both report a violation at the same event', () => {
  const mutants = catalogue.protocols.get('raft')?.mutants ?? [];
  const plain = mutants.filter(({ needs }) => needs.length === 0);
  const ends = plain.flatMap(({ id, minNodes }) => {
    const nodes = Math.max(3, minNodes);
    return expectAgreement({ protocol: 'raft', cluster_config: { nodes }, mutants: [id] }, 12);
  });
  expect(ends.map(({ status }) => status)).toContain('suspect');
});

slow('leases end at the same events', () => {
  const options = { reads: 'lease' };
  const ends = expectAgreement(
    { protocol: 'multi-paxos', cluster_config: { nodes: 3 }, options, workload },
    40,
  );
  expect(ends[0]?.protocol.leaseTimers).not.toHaveLength(0);
});

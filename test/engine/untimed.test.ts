/** What may happen next in untimed order equals a plain definition over all pending events. */
import assert from 'node:assert/strict';
import { expect, test } from 'vitest';
import { Choices, type Bounds } from '../../sim/engine/choices/choices.ts';
import { ChoiceClass } from '../../sim/engine/choices/classes.ts';
import { dueBefore } from '../../sim/engine/choices/in-time.ts';
import { expireLeases, overdueBefore } from '../../sim/engine/choices/lateness.ts';
import { isWithholding } from '../../sim/engine/choices/withheld.ts';
import { EventKind } from '../../sim/engine/index.ts';
import type { AnyMessage, PendingEvent, World, WorldConfig } from '../../sim/engine/index.ts';
import { sentBefore } from '../../sim/engine/network/link-order.ts';
import { property, range, type Trial } from '../models/property.ts';
import { data } from '../models/puppets.ts';
import { CLIENT, oneClient, pendingIn, place, stage } from './stage.ts';

const { message, request, response, invoke, clientTimer, timer, disk, fault } = EventKind;
const LEASE = 'alarm';
const LATEST_US = 12;

function addEvent(trial: Trial, world: World): void {
  const at = trial.below(LATEST_US);
  const actor = trial.below(3);
  const from = trial.below(3);
  const kind = trial.pick([message, message, timer, timer, ...Object.values(EventKind)]);
  if (kind === message) {
    const part = { key: `${from} ${actor}`, up: true, ...(trial.oneIn(4) && { reset: true }) };
    const stream = trial.oneIn(2) ? (part as AnyMessage['stream']) : undefined;
    place(world, { at, actor, from, payload: data(1, stream), cause: trial.below(3) });
  } else if (kind === request) {
    place(world, { kind, at, actor, from: trial.pick([CLIENT, -1]) });
  } else if (kind === response || kind === invoke) {
    place(world, { kind, at, actor: CLIENT, from: kind === invoke ? -1 : from });
  } else if (kind === fault) {
    const nodes = [`n${actor + 1}`];
    world.scheduleFault(at, { kind: trial.pick(['pause', 'resume', 'kill', 'restart']), nodes });
  } else if (kind !== disk) {
    const { timers } = kind === timer ? world.own(actor) : world.ownClient(0);
    const name = trial.pick([LEASE, LEASE, 'retransmit']);
    const key = trial.pick(['a', 'b']);
    world.schedule.arm(kind, timers, kind === timer ? actor : CLIENT, name, key, at, -1);
    if (trial.oneIn(5)) trial.pick([...timers.values()]).armed = false;
  }
}

/** Events of every kind, at nodes of every status. */
function drawWorld(trial: Trial, config: Partial<WorldConfig> = {}): World {
  const settings = { clients: oneClient(), disk: { syncUs: 5 }, ...config };
  const puppets = stage(settings, { leaseTimers: [LEASE] });
  const { world } = puppets;
  puppets.act(trial.below(3), (effects) => effects.persist());
  for (let left = trial.below(25); left > 0; left--) addEvent(trial, world);
  if (trial.oneIn(3)) puppets.act(2, (effects) => effects.exit?.());
  for (const id of world.nodeIds) {
    const kind = trial.pick(['pause', 'kill', 'crash']);
    if (trial.oneIn(3)) puppets.inject({ kind, nodes: [id] });
  }
  world.now = trial.below(LATEST_US);
  return world;
}

const partOf = ({ payload }: PendingEvent) => (payload as AnyMessage | null)?.stream;
const isTimer = ({ kind }: PendingEvent): boolean => kind === timer || kind === clientTimer;
const idsOf = (events: readonly (PendingEvent | null)[]) => events.map((event) => event?.id);
const byTime = (a: PendingEvent, b: PendingEvent): number => a.at - b.at || a.id - b.id;

/** The events that wait for nothing. Timers come last, and have their current deadlines. */
function possibleIn(world: World): PendingEvent[] {
  const pending = pendingIn(world);
  const timers = [...world.nodes, ...world.clients]
    .flatMap((owner) => [...owner.timers.values()].filter(({ armed }) => armed))
    .map(({ slot, deadline }) => ({ ...pending.find((one) => one.slot === slot), at: deadline }));
  return [...pending.filter((one) => !isTimer(one)), ...(timers as PendingEvent[])].filter(
    (one) => {
      const node = world.nodes[one.actor];
      return node?.status !== 'paused' && !(node?.hasPower === false && partOf(one));
    },
  );
}

function expectedChoices(world: World, bounds: Bounds | null): PendingEvent[][] {
  const possible = possibleIn(world);
  const ofKind = (...kinds: EventKind[]) => possible.filter(({ kind }) => kinds.includes(kind));
  const byClass = Object.values(ChoiceClass).map((): PendingEvent[] => []);
  byClass[ChoiceClass.deliver] = ofKind(message, request, response, disk).filter(
    (one) => world.nodes[one.actor]?.status !== 'down' || (partOf(one) && !partOf(one)?.reset),
  );
  const invocations = bounds?.mayInvoke() === false ? [] : ofKind(invoke);
  byClass[ChoiceClass.client] = [...invocations, ...ofKind(clientTimer)];
  byClass[ChoiceClass.timer] = ofKind(timer).filter(({ actor }) => bounds?.mayFire(actor) ?? true);
  byClass[ChoiceClass.timeline] = ofKind(fault).toSorted(byTime).slice(0, 1);
  return byClass.map((events) => events.filter(({ key }) => !bounds?.withholds || key !== 'b'));
}

property('the choices are those of a scan, after every event', { runs: 120 }, (trial) => {
  const world = drawWorld(trial);
  const liar = trial.pick([null, null, 0, 2]);
  if (liar !== null) world.adversary = { isByzantine: (node: number) => node === liar } as never;
  const silentNode = trial.below(3);
  const mayInvoke = trial.oneIn(2);
  const offeredAmong = new Map<ChoiceClass, number>();
  const taken: ChoiceClass[] = [];
  const twoFaultsEach: Bounds = {
    begin() {},
    afterEvent() {},
    mayFire: (node) => node !== silentNode && node !== CLIENT,
    ...(trial.oneIn(2) && { withholds: (_world, _node, { key }) => key === 'b' }),
    mayInvoke: () => mayInvoke,
    count: (choiceClass, messages) => offeredAmong.set(choiceClass, messages) && 2,
    fault: (_world, choiceClass, index) => ({ kind: 'resume', nodes: ['n1'], choiceClass, index }),
    nodeOf: (_choiceClass, index) => index,
    taken: (choiceClass) => void taken.push(choiceClass),
  };
  const bounds = trial.oneIn(3) ? null : twoFaultsEach;
  const faultless: number[] = [ChoiceClass.deliver, ChoiceClass.timer, ChoiceClass.timeline];
  if (liar === null) faultless.push(ChoiceClass.lie);
  const choices = new Choices(bounds).begin(world);

  for (let step = 0; step < 8; step++) {
    const byClass = expectedChoices(world, bounds);
    const expected = byClass.flatMap((events, choiceClass) => {
      const faults = bounds === null || faultless.includes(choiceClass) ? [] : [null, null];
      return [...events, ...faults].map((event, index) => ({ event, choiceClass, index }));
    });
    assert.equal(choices.count, expected.length);
    if (expected.length === 0) break;
    expected.forEach(({ event, choiceClass, index }, i) => {
      assert.equal(choices.at(i)?.id, event?.id);
      assert.equal(choices.classAt(i), choiceClass);
      assert.equal(choices.actor(i), event?.actor ?? index);
      assert.equal(choices.birth(i), event?.cause ?? -1);
    });

    const deliveries = byClass[ChoiceClass.deliver] ?? [];
    const losable = deliveries.filter((one) => one.kind !== disk && !partOf(one));
    const repeatable = losable.filter(({ kind }) => kind !== request);
    const lies = repeatable.filter(({ from }) => from === liar);
    losable.forEach((event, i) => assert.equal(choices.message(i), event));
    repeatable.forEach((event, i) => assert.equal(choices.repeatable(i), event));
    assert.deepEqual(choices.fromLiars(), lies);
    if (bounds !== null) {
      assert.equal(offeredAmong.get(ChoiceClass.drop), losable.length);
      assert.equal(offeredAmong.get(ChoiceClass.duplicate), repeatable.length);
      assert.equal(offeredAmong.get(ChoiceClass.lie) ?? 0, lies.length);
    }

    const chosen = trial.pick(expected);
    const { event, choiceClass } = chosen;
    const next = choices.take(expected.indexOf(chosen));
    assert.deepEqual(taken.splice(0), bounds && event?.kind !== clientTimer ? [choiceClass] : []);
    if (event === null) {
      const index = chosen.index - (byClass[choiceClass]?.length ?? 0);
      assert.deepEqual(next.payload, { kind: 'resume', nodes: ['n1'], choiceClass, index });
    } else {
      assert.equal(next.id, (overdueBefore(world, event) ?? event).id);
    }
    assert.equal(world.perform(next), null);
    choices.afterEvent();
  }
  choices.end();
  assert.equal(world.schedule.watcher, null);
});

property('under a fault model, only a pausable node falls behind', { runs: 100 }, (trial) => {
  const pausable = range(0, 2).map(() => trial.oneIn(2));
  const world = drawWorld(trial, { pausable });
  const possible = possibleIn(world).toSorted((a, b) => a.slot - b.slot);
  for (const { id, at, actor } of possible) {
    const earlier = possible.filter((other) => other.at < at);
    assert.deepEqual(idsOf(dueBefore(world, at)), idsOf(earlier));
    const urgent = earlier.filter((other) => {
      if (other.actor === actor && other.kind !== fault) return true;
      const mayFallBehind = pausable[other.actor] && world.nodes[other.actor]?.status === 'up';
      return at > world.now && !mayFallBehind;
    });
    const event = pendingIn(world).find((one) => one.id === id) as PendingEvent;
    assert.equal(overdueBefore(world, event)?.id, urgent.toSorted((a, b) => a.at - b.at)[0]?.id);
  }
});

property('leases expire first, in order', { runs: 100, reaches: ['several'] }, (trial) => {
  const world = drawWorld(trial);
  const event = place(world, { actor: trial.below(4), at: trial.between(6, LATEST_US) });
  if (world.nodes[event.actor]?.status === 'paused') return;
  for (let left = 30; left > 0; left--) addEvent(trial, world);
  const leases = possibleIn(world)
    .filter(({ kind, name }) => kind === timer && name === LEASE)
    .filter(({ actor }) => actor === event.actor || world.nodes[actor]?.status === 'up')
    .filter(({ actor }) => actor === event.actor || event.at > world.now)
    .filter(({ at }) => at < event.at)
    .toSorted((a, b) => a.at - b.at);
  assert.equal(overdueBefore(world, event)?.id, leases[0]?.id);
  assert.deepEqual(idsOf(expireLeases(world, event)), idsOf(leases));
  trial.reach('several', leases.length > 1);
});

property('only messages of the same link are ahead of a message', { runs: 100 }, (trial) => {
  const world = drawWorld(trial);
  const pending = pendingIn(world);
  if (trial.oneIn(3)) for (const event of pending) world.schedule.hold(event);
  world.schedule.peek();
  for (const event of pending) {
    const { from, actor, at } = event;
    const link = pending.filter((one) => from >= 0 && one.from === from && one.actor === actor);
    const ahead = link.filter((one) => one.at < at).toSorted(byTime);
    assert.deepEqual(idsOf(sentBefore(world.schedule, event)), idsOf(ahead));
  }
});

property('an overdue event is withheld', { runs: 100, reaches: ['true', 'false'] }, (trial) => {
  const world = drawWorld(trial);
  const isOverdue = possibleIn(world).some(
    (event) => event.at < world.now && event.kind !== fault && !isTimer(event),
  );
  assert.equal(isWithholding(world, place(world)), isOverdue);
  trial.reach(`${isOverdue}`);
  world.usage = { ...world.usage, isStranded: true };
  assert.equal(isWithholding(world, place(world)), false);
});

test.each(['an adversary', 'a kernel'])('with %s, any fault may change timers', (cause) => {
  const performFault: WorldConfig['performFault'] = (struck, action) => {
    struck.schedule.arm(timer, struck.own(0).timers, 0, LEASE, '', 1, -1);
    return action;
  };
  const { world } = stage({ performFault }, cause === 'a kernel' ? { kernel: {} as never } : {});
  if (cause === 'an adversary') world.adversary = { isByzantine: () => false } as never;
  world.scheduleFault(0, { kind: 'twin' });
  const choices = new Choices().begin(world);
  world.perform(choices.take(0));
  choices.afterEvent();
  expect(choices.at(0)?.name).toBe(LEASE);
});

/** The event queue equals a list that is sorted by time, and then by the order of insertion. */
import assert from 'node:assert/strict';
import { expect, test } from 'vitest';
import { EventKind, EventQueue, LONGEST_US, PendingEvents } from '../../sim/engine/index.ts';
import type { PendingEvent } from '../../sim/engine/index.ts';
import { property } from './property.ts';

/** The queue renumbers its entries after this many pushes. */
const SEQUENCES = 0x100000;

interface Item {
  readonly at: number;
  readonly id: number;
}

function insert(list: Item[], item: Item): void {
  list.splice(list.findLastIndex(({ at }) => at <= item.at) + 1, 0, item);
}

function drain(queue: EventQueue): Item[] {
  const items: Item[] = [];
  while (queue.size > 0) items.push({ at: queue.nextTime, id: queue.pop() });
  return items;
}

const almostRenumbered = new EventQueue(1);
for (let pushes = 0; pushes < SEQUENCES - 20; pushes++) {
  almostRenumbered.push(0, 0);
  almostRenumbered.pop();
}

const effort = { runs: 300, steps: 200, reaches: ['a day has passed'] };

property('the queue is a sorted list, also when it renumbers', effort, (trial) => {
  let queue = trial.oneIn(2) ? almostRenumbered.fork() : new EventQueue(trial.below(4));
  const list: Item[] = [];
  const unit = trial.pick([1, 1000, LONGEST_US / 4]);
  const popOdds = trial.between(2, 4);
  let now = 0;
  for (let id = 0; id < trial.steps; id++) {
    if (list.length > 0 && trial.oneIn(popOdds)) {
      const first = list.shift() as Item;
      assert.equal(queue.nextTime, first.at);
      assert.equal(queue.nextSlot, first.id);
      assert.equal(queue.pop(), first.id);
      now = Math.max(now, first.at);
    } else {
      // The events of a node that was paused return with their times, which have passed.
      const at = trial.oneIn(8) ? Math.max(0, now - trial.below(3)) : now + unit * trial.below(5);
      queue.push(at, id);
      insert(list, { at, id });
    }
    assert.equal(queue.size, list.length);
    if (trial.oneIn(30)) {
      const parent = queue;
      queue = parent.fork();
      assert.deepEqual(drain(parent), list);
    }
  }
  assert.deepEqual(drain(queue), list);
  trial.reach('a day has passed', now > 12 * LONGEST_US);
});

property('pending events are a sorted list and a held list', { runs: 150, steps: 120 }, (trial) => {
  const schedule = new PendingEvents();
  const watched = new Map<number, PendingEvent>();
  schedule.watcher = {
    added: (event) => watched.set(event.id, event),
    removed: ({ id }) => watched.delete(id),
  };
  let due: Item[] = [];
  let held: Item[] = [];
  let nextId = 0;
  const idsOf = (items: Iterable<Item>): string =>
    Array.from(items, ({ id }) => id)
      .toSorted((a, b) => a - b)
      .join();

  function add(now: number): void {
    const at = now + trial.below(20);
    schedule.add(EventKind.invoke, at, 0, -1, null, '', '', -1);
    insert(due, { at, id: nextId++ });
  }
  function remove(): void {
    if (watched.size === 0) return;
    const event = trial.pick([...watched.values()]);
    assert.ok(schedule.has(event));
    schedule.remove(event);
    due = due.filter(({ id }) => id !== event.id);
    held = held.filter(({ id }) => id !== event.id);
    // The new event may take the slot of the old one.
    if (trial.oneIn(3)) add(event.at);
    assert.ok(!schedule.has(event));
  }
  function hold(): void {
    for (const { id } of due.splice(trial.below(due.length), 1)) {
      const event = watched.get(id) as PendingEvent;
      schedule.hold(event);
      held.push(event);
    }
  }
  function release(now: number): void {
    schedule.releaseHeld(now);
    for (const { at, id } of held.splice(0)) insert(due, { at: Math.max(at, now), id });
  }
  function setAside(): void {
    const event = schedule.peek();
    if (event === null) return;
    due.shift();
    const slot = schedule.setAside();
    if (trial.oneIn(2)) return schedule.removeAside(event);
    schedule.putBack(slot);
    insert(due, event);
  }

  for (let now = 0; now < trial.steps; now++) {
    trial.pick([add, add, add, remove, remove, hold, release, setAside])(now);
    if (trial.oneIn(20)) schedule.sweep();
    assert.equal(schedule.peek()?.id, due[0]?.id);
    assert.equal(schedule.nextTime, due[0]?.at ?? Infinity);
    assert.equal(schedule.size, due.length + held.length);
    const visited: Item[] = [];
    schedule.each((event) => visited.push(event));
    assert.equal(idsOf(visited), idsOf([...due, ...held]));
    assert.equal(idsOf(visited), idsOf(watched.values()));
  }
});

test('overdue entries keep their order, and do not count against the span', () => {
  const HOUR = 3_600_000_000;
  const queue = new EventQueue();
  for (const at of [2, 0, 1]) queue.push(at, at);
  expect(() => queue.fork().push(6 * HOUR, 4)).toThrow('more than 2.3 hours ahead');
  queue.reached = 5 * HOUR;
  const copy = queue.fork();
  copy.push(6 * HOUR, 4);
  copy.push(5 * HOUR, 3);
  expect(() => copy.push(8 * HOUR, 5)).toThrow('more than 2.3 hours ahead');
  expect([copy.pop(), copy.pop(), copy.pop(), copy.pop()]).toEqual([0, 1, 2, 3]);
  expect(copy.nextTime).toBe(6 * HOUR);
});

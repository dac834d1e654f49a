/** The timers and clocks of a node equal a table of deadlines and two counters. */
import assert from 'node:assert/strict';
import { property } from './property.ts';
import { assertSameNotes, Puppets, type Note } from './puppets.ts';

const effort = { runs: 100, steps: 100, reaches: ['on time', 'after a pause'] };

property('a timer fires once, at its latest deadline or after a pause', effort, (trial) => {
  const puppets = new Puppets(trial, {});
  const { world } = puppets;
  const nodes = ['n1'];
  const deadlines = new Map<string, number>();
  let isPaused = false;
  let rate = 1;
  let monotonicUs = world.now;
  let jumpedUs = 0;

  function set(key: string): void {
    const ms = trial.between(1, 6);
    puppets.act(0, (effects) => effects.setTimer('alarm', ms, ms, key));
    deadlines.set(key, world.now + (1000 * ms) / rate);
  }
  function cancel(key: string): void {
    puppets.act(0, (effects) => effects.cancelTimer('alarm', key));
    deadlines.delete(key);
  }
  function togglePause(): void {
    isPaused = !isPaused;
    puppets.inject({ kind: isPaused ? 'pause' : 'resume', nodes });
  }
  function restart(): void {
    puppets.inject({ kind: trial.pick(['crash', 'kill']), nodes });
    puppets.inject({ kind: 'restart', nodes });
    isPaused = false;
    deadlines.clear();
  }
  function disturbClock(): void {
    const byUs = 1000 * trial.between(-5, 5);
    jumpedUs += byUs;
    rate = trial.pick([0.5, 1, 1.25]);
    puppets.inject({ kind: 'clock-step', nodes, byUs });
    puppets.inject({ kind: 'clock-drift', nodes, ppm: (rate - 1) * 1_000_000 });
  }
  function readClocks(): void {
    puppets.act(0, (effects) => {
      assert.equal(effects.now(), (monotonicUs + jumpedUs) / 1000);
      assert.equal(effects.monotonic?.(), monotonicUs / 1000);
    });
  }

  const faults = [togglePause, togglePause, restart, disturbClock];
  const all = [set, set, set, set, set, set, cancel, cancel, readClocks, ...faults];
  for (let step = 0; step < trial.steps; step++) {
    trial.pick(isPaused ? faults : all)(trial.pick(['', 'a', 'b']));
    const before = world.now;
    puppets.wait(1000 * trial.below(3));
    monotonicUs += rate * (world.now - before);
    const fired: Note[] = [];
    for (const [id, deadline] of deadlines) {
      if (isPaused || deadline > world.now) continue;
      fired.push({ what: 'alarm', id, node: 'n1', at: Math.max(before, deadline) });
      deadlines.delete(id);
      trial.reach(deadline < before ? 'after a pause' : 'on time');
    }
    assertSameNotes(puppets.notes, fired);
  }
});

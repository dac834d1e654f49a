// node paxos-fast-check.mjs NODES BUG SEED: the handlers of paxos.mjs under fast-check alone.
import * as fc from 'fast-check';
import { DECIDED, paxos } from './paxos.mjs';

const [count, bug, seed] = process.argv.slice(2).map(Number);
const protocol = paxos({ bug, proposers: count });
const nodes = Array.from({ length: count }, (_, i) => `n${i + 1}`);

/** Each choice picks one of the pending events. One node restarts at any time. */
function agrees(choices, restarted) {
  const states = {};
  const disks = {};
  const pending = [];
  const decided = new Set();
  const later = (self, action) =>
    pending.push(() => {
      action(states[self], effects[self]);
      if (states[self].phase === DECIDED) decided.add(states[self].value);
    });
  const effectsOf = (self) => ({
    self,
    nodes,
    send: (to, message) =>
      later(to, (state, own) => protocol.onMessage[message.type](state, self, message, own)),
    setTimer: (name) =>
      later(self, (state, own) => state.proposed || protocol.onTimer[name](state, own)),
    persist() {
      disks[self] = {};
      for (const field of protocol.durable) disks[self][field] = states[self][field];
    },
  });
  const effects = Object.fromEntries(nodes.map((self) => [self, effectsOf(self)]));
  const start = (self) => (states[self] = protocol.start(disks[self], {}, effects[self]));
  nodes.forEach(start);
  later(restarted, () => start(restarted));
  for (let i = 0; pending.length > 0; i++) {
    pending.splice((choices[i] ?? 0) % pending.length, 1)[0]();
  }
  return decided.size < 2;
}

const mostEvents = 4 * count * count + count + 2;
const choices = fc.array(fc.nat(999), { maxLength: mostEvents, size: 'max' });
const property = fc.property(choices, fc.constantFrom(...nodes), agrees);
const { counterexample } = fc.check(property, { seed, numRuns: 500_000 });
// An exception fails a property too, and must not count as a find.
const isFound = counterexample !== null && !agrees(...counterexample);
console.log(JSON.stringify({ found: isFound ? counterexample : null }));

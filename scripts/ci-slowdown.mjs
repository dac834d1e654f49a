// Prints how many times as long a fixed loop takes here as on the host of ci-budgets.mjs.

const REFERENCE_MS = 240;

/** Allocates, hashes and sorts, as a simulation does. */
function processorMsOfLoop() {
  const before = process.cpuUsage();
  for (let round = 0; round < 200; round++) {
    const entries = new Map();
    for (let i = 0; i < 2000; i++) entries.set(`key ${i}`, { order: (i * 7919 + round) % 2003 });
    JSON.stringify([...entries.values()].toSorted((a, b) => a.order - b.order));
  }
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1000;
}

const fastest = Math.min(...Array.from({ length: 5 }, processorMsOfLoop));
console.log((fastest / REFERENCE_MS).toFixed(2));

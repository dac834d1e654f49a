// Given: connects your Raft to the network, the disk and the timers, and reports its state.
import * as fs from 'node:fs';
import { observe } from 'schism/observe';
import { listen, self, send, servers } from './network.ts';
import { Raft } from './raft.ts';
import type { Command, Host, Message, Saved } from './types.ts';

const HEARTBEAT_MS = 50;
const [LEAST_TIMEOUT_MS, MOST_TIMEOUT_MS] = [150, 300];
const file = `${self.replace(':', '-')}.json`;

let heartbeatTimer: NodeJS.Timeout | undefined;
let electionTimer: NodeJS.Timeout | undefined;
let appliedBefore = 0;

const host: Host = {
  id: self,
  peers: servers.filter((server) => server !== self),
  maxEntries: Number(process.env['MAX_ENTRIES'] ?? 50),
  snapshotEvery: Number(process.env['SNAPSHOT_EVERY'] ?? Infinity),
  send,
  answer: ({ client, sequence }, counter) => send(client, { type: 'Answer', sequence, counter }),
  resetElectionTimer() {
    clearTimeout(electionTimer);
    const ms = LEAST_TIMEOUT_MS + Math.random() * (MOST_TIMEOUT_MS - LEAST_TIMEOUT_MS);
    electionTimer = setTimeout(() => {
      host.resetElectionTimer();
      if (raft.role !== 'leader') raft.onElectionTimeout();
      settle();
    }, ms);
  },
  save(state) {
    fs.writeFileSync(`${file}.new`, JSON.stringify(state), { flush: true });
    fs.renameSync(`${file}.new`, file);
    syncDirectory();
  },
  load() {
    if (!fs.existsSync(file)) return null;
    // A process that was killed may have renamed the file and not synced that.
    syncDirectory();
    return JSON.parse(fs.readFileSync(file, 'utf8')) as Saved;
  },
};

/** A rename survives a power cut only once its directory is synced. */
function syncDirectory(): void {
  const directory = fs.openSync('.', 'r');
  fs.fsyncSync(directory);
  fs.closeSync(directory);
}

/** After every event. Only a leader has a heartbeat timer: idle timers would slow the search. */
function settle(): void {
  if (raft.role === 'leader') {
    heartbeatTimer ??= setInterval(() => {
      raft.onHeartbeat();
      settle();
    }, HEARTBEAT_MS);
  } else {
    clearInterval(heartbeatTimer);
    heartbeatTimer = undefined;
  }
  // Schism checks the five properties of Figure 3 on this. Outside a simulation it does nothing.
  const { role, currentTerm: term, commitIndex, lastApplied, log, snapshot, machine } = raft;
  observe({ role, term, commitIndex, lastApplied, log, snapshot, counter: machine.counter });
  if (lastApplied < appliedBefore) {
    throw new Error(`lastApplied fell from ${appliedBefore} to ${lastApplied} (see Figure 2)`);
  }
  appliedBefore = lastApplied;
}

const raft = new Raft(host);
observe({ electionTimeoutMs: MOST_TIMEOUT_MS, electorates: [servers] });
settle();
host.resetElectionTimer();

listen((from, body) => {
  const message = body as Message | Command;
  if ('sequence' in message) raft.onCommand(message);
  else raft.onMessage(from, message);
  settle();
});

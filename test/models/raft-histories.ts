/** Random steps of Raft servers that follow hardly any rule. */
import { Log } from '../../protocols/common/index.ts';
import type { Entry } from '../../protocols/raft/messages.ts';
import { put } from '../helpers/raft-cluster.ts';
import type { Moment } from './monitor.ts';
import type { Trial } from './property.ts';

export interface Server extends Moment {
  incarnation: number;
  isUp: boolean;
  term: number;
  leads: boolean;
  committed: number;
  applied: number;
  /** The last compacted index. */
  base: number;
  /** The whole log, with the entries that were compacted. Only the definitions read it. */
  entries: readonly Entry[];
  /** Only the monitors read it. */
  readonly log: Log<Entry>;
}

export function newServer(node: number): Server {
  const positions = { committed: 0, applied: 0, base: 0 };
  const life = { node, incarnation: 0, isUp: true };
  return { ...life, ...positions, term: 1, leads: false, entries: [], log: new Log() };
}

type Step = (server: Server, other: Server, trial: Trial) => void;

function add(server: Server, entry: Entry): void {
  server.entries = [...server.entries, entry];
  server.log.append(entry);
}

/** Only a restart lets a server drop what it has committed. */
const truncate: Step = (server, _other, trial) => {
  const last = trial.between(server.committed, server.entries.length);
  server.entries = server.entries.slice(0, last);
  server.log.truncate(last);
};

/** The term may be far below that of other servers: a late election. */
const elect: Step = (server, other, trial) => {
  server.term = Math.max(server.term, trial.pick([server, other]).term + trial.below(2));
  server.leads = true;
};

const follow: Step = (server, other) => {
  server.term = Math.max(server.term, other.term);
  server.leads = false;
};

const append: Step = (server, _other, trial) => add(server, put(server.term, trial.below(2)));

const replicate: Step = (server, other, trial) => {
  truncate(server, other, trial);
  for (const entry of other.entries.slice(server.entries.length)) {
    add(server, trial.oneIn(2) ? entry : put(entry.term, entry.request?.sequence ?? 0));
  }
};

const commit: Step = (server, _other, trial) => {
  server.committed = Math.min(server.entries.length, server.committed + trial.between(1, 3));
};

const apply: Step = (server, other, trial) => {
  if (trial.oneIn(2)) commit(server, other, trial);
  server.applied = Math.min(server.committed, server.applied + trial.between(1, 3));
};

const compact: Step = (server, _other, trial) => {
  server.base = Math.min(server.applied, server.base + trial.between(1, 3));
  server.log.compact(server.base);
};

const installSnapshot: Step = (server, { entries }, trial) => {
  if (entries.length <= server.committed) return;
  const base = trial.between(server.committed + 1, entries.length);
  Object.assign(server, { base, committed: base, applied: base, entries: entries.slice(0, base) });
  server.log.reset(base, (entries[base - 1] as Entry).term);
};

/** The disk may have lost entries and terms, down to the term that some server still has. */
const restart: Step = (server, other, trial) => {
  const { base, incarnation } = server;
  Object.assign(server, {
    isUp: true,
    incarnation: incarnation + 1,
    committed: base,
    applied: base,
  });
  server.leads &&= trial.oneIn(4);
  if (trial.oneIn(2)) truncate(server, other, trial);
  if (trial.oneIn(3)) server.term = Math.min(server.term, other.term);
};

const usualSteps = [elect, follow, append, append, replicate, truncate, commit, apply];
const allSteps = [...usualSteps, ...usualSteps, compact, compact, installSnapshot];

export function nextServer(trial: Trial, before: Server, servers: readonly Server[]): Server {
  if (trial.oneIn(before.isUp ? 15 : 2)) return { ...before, isUp: false };
  const server = { ...before, log: before.log.fork() };
  if (!server.isUp || trial.oneIn(30)) restart(server, trial.pick(servers), trial);
  do trial.pick(allSteps)(server, trial.pick(servers), trial);
  while (trial.oneIn(3));
  return server;
}

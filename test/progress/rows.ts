/** One row for each check of progress: a scenario in which it decides, and how that stalls. */
import { fileURLToPath } from 'node:url';
import { WAITS } from '../../sim/progress/members/commands.ts';

export interface Row {
  /** Keys of its scenario. `protocol` is a built-in one, or `./own.mjs` with `source`. */
  readonly scenario: { readonly protocol: string } & Record<string, unknown>;
  /** The types of messages and the timers that the built-in protocol ignores. Default: all. */
  readonly ignored?: readonly string[];
  /** A class, which reads the option `flaw`. */
  readonly source?: string;
  /** The first steps of every scenario. */
  readonly before?: readonly string[];
  /** It stalls only after steps like these, which a search of a few runs may not take. */
  readonly needsLag?: true;
  /** A lasting fault that excuses its stall. Default: a long delay. */
  readonly excuse?: object;
  /** The check begins with these commands, which a search sends by itself. */
  readonly commands?: readonly string[];
}

const ONE_CLIENT = { clients: 1, limit: 5 };

function builtIn(protocol: string, keys: object = {}, ignored?: readonly string[]): Row {
  return { scenario: { protocol, workload: ONE_CLIENT, ...keys }, ...(ignored && { ignored }) };
}

/** The commands of a check, as a saved failure has them. They leave time for loss. */
const COMMANDS = WAITS.flatMap((units, i) => [
  `request n1 put key=progress value=${i + 1}`,
  `run ${Math.ceil(10 * units)}s`,
]);

/** n1 orders the commands, and repeats its decisions. With a flaw it does neither. */
function sequencer(exports = ''): string {
  return `import { termination } from 'schism/engine';
    export const defaultOptions = { flaw: 'none' };
    export default (host) => {
      const { flaw } = host.options;
      let decisions = host.disk.read() ?? (host.id === 'n1' ? [0, 0] : []);
      const keep = (all) => host.disk.writeSync((decisions = all));
      const tell = () => host.peers.forEach((to) => host.send(to, { type: 'Decided', decisions }));
      const isLeading = host.id === 'n1' && flaw === 'none';
      if (isLeading) setInterval(tell, 200);
      if (flaw === 'flooding') setInterval(() => host.send(host.id, { type: 'Flood' }), 1);
      return {
        submit: ({ value }) => void (isLeading && keep([...decisions, value])),
        receive(_from, { decisions: all = [] }) {
          if (all.length > decisions.length) keep(all);
        },
        observe: () => ({ decisions, quorum: host.nodes.length }),
      };
    };
    ${exports}`;
}

function own(source: string, keys: object = {}, commands?: readonly string[]): Row {
  return { scenario: { protocol: './own.mjs', ...keys }, source, ...(commands && { commands }) };
}

const RAFT = fileURLToPath(new URL('../corpus/whole-class/glue/raft.ts', import.meta.url));

/** A right Raft. With a flaw it ignores all messages. */
const ownRaft = `import create from ${JSON.stringify(RAFT)};
  export const defaultOptions = { flaw: 'none', bugs: [] };
  export default (host) => {
    const { flaw } = host.options;
    if (flaw === 'flooding') setInterval(() => host.send(host.id, { type: 'Flood' }), 1);
    return { ...create(host), ...(flaw !== 'none' && { receive() {} }) };
  };`;

const PROBES = Array.from({ length: 60 }, (_, i) => [
  `request {leader} put key=progress value=${i + 1}`,
  'run 1s',
]).flat();

export const ROWS: Readonly<Record<string, Row>> = {
  'raft/liveness': builtIn('raft'),
  'raft/followers-catch-up': {
    ...builtIn('raft', { options: { snapshot_threshold: 1 }, skip: ['raft/liveness'] }, [
      'InstallSnapshotReply',
    ]),
    needsLag: true,
    before: ['isolate n4', 'run 3s', 'heal partitions'],
    excuse: { disk: { nodes: ['n4'], problem: 'slow', by: '20s' } },
  },
  'multi-paxos/liveness': builtIn('multi-paxos'),
  'multi-paxos/current-acceptors-suffice': builtIn('multi-paxos', {
    skip: ['multi-paxos/liveness'],
  }),
  'multi-paxos/learners-catch-up': {
    ...builtIn('multi-paxos', { skip: ['multi-paxos/liveness'] }, ['Learn', 'CatchUp']),
    before: ['isolate n4', 'run 3s', 'heal partitions'],
    // Under a long delay there is no leader that a learner could lag behind.
    excuse: { disk: { nodes: ['n4'], problem: 'slow', by: '20s' } },
  },
  'pbft/liveness': builtIn('pbft'),
  'pbft/every-client-served': builtIn('pbft', { skip: ['pbft/liveness'] }),
  'pbft/replicas-catch-up': {
    ...builtIn(
      'pbft',
      { options: { checkpoint_interval: 1 }, skip: ['pbft/liveness', 'pbft/every-client-served'] },
      ['State'],
    ),
    needsLag: true,
    before: ['isolate n4', 'run 3s', 'heal partitions', 'request n4 put key=x value=1'],
  },
  'transactions/progress': builtIn('two-phase-commit'),
  'transactions/no-lock-blocks': builtIn('commit-over-raft'),
  'percolator/progress': builtIn('percolator'),
  'saga/progress': builtIn('saga'),
  'partitioning/progress': builtIn('range-partitioning'),
  'consistent-hashing/progress': builtIn('consistent-hashing', {
    skip: ['consistent-hashing/copies-agree'],
  }),
  'consistent-hashing/rings-agree': {
    ...builtIn('consistent-hashing', {
      workload: undefined,
      bounds: { restarts: 0 },
      skip: ['consistent-hashing/copies-agree'],
    }),
    before: ['crash n4', 'request n1 leave-ring'],
  },
  'quorum-register/liveness': {
    ...builtIn('quorum-register', { options: { anti_entropy_ms: 50 } }, ['anti-entropy']),
    before: ['isolate n4', 'request n1 put key=x value=1', 'run 2s', 'heal partitions'],
  },
  'quorum-register/progress': builtIn('quorum-register'),
  'replication/progress': builtIn('replication'),
  'chain-replication/progress': builtIn('chain-replication'),
  'conflict-resolution/liveness': builtIn('conflict-resolution'),
  'consistent-cut/liveness': builtIn('consistent-cut', {}, ['Parcel']),
  'two-generals/liveness': builtIn('two-generals'),
  'overload/liveness': builtIn('overload'),
  'liveness/core-makes-progress': { ...builtIn('raft'), commands: PROBES },
  'liveness/clients-are-served': builtIn('raft', {
    skip: ['raft/liveness', 'liveness/core-makes-progress'],
    workload: { clients: 1, limit: 100 },
    retry: { max_delay_ms: 200, attempt_timeout_ms: 200 },
  }),
  'liveness/idle-members-catch-up': own(sequencer()),
  'liveness/every-member-decides': own(sequencer(), {}, COMMANDS),
  'liveness/cluster-decides': own(sequencer(), {}, COMMANDS),
  'liveness/decides-after-lies': own(sequencer(), {}, COMMANDS),
  'consensus/termination': own(
    sequencer(`export const invariants = [
      termination(({ decisions }) => decisions.length > 0, { needsOnlyQuorum: false }),
    ];`),
  ),
  'eventually/all-know': own(
    sequencer(`export const eventually = {
      'all know': (nodes) => nodes.every(({ decisions }) => decisions.length > 0),
    };`),
    { eventually: './own.mjs' },
  ),
  'raft/liveness of a class': own(ownRaft),
};

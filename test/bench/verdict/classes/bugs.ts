/** The classes of the benchmark, each with one bug. */
import type { SubjectInput } from 'schism/property';
import { PAXOS_BUGS, RAFT_BUGS } from '../../../corpus/whole-class/bugs.ts';
import type { Edit } from '../../../corpus/edits.ts';
import { LIBRARIES } from '../../../corpus/libraries.ts';

export interface Bug {
  /** `--only` takes it, as it does the name. */
  readonly group: 'raft' | 'paxos' | 'slow' | 'callbacks' | 'stalls';
  readonly name: string;
  /** They are tried in turn, until one fails. */
  readonly scenarios: readonly SubjectInput[];
  /** The bug, unless the scenario's options turn it on. */
  readonly edit?: Edit;
}

/** Bugs that a test finds soon even if each start of a node evaluates lodash. */
const WITH_SLOW_START = ['always-truncates', 'longest-log-wins', 'deposed-without-timer'];

/** Those of `project/callbacks`. The last is a stall. */
const WITH_CALLBACKS = [
  'votes-twice',
  'counts-old-votes',
  'previous-term-unchecked',
  'replies-before-save',
  'snapshot-has-current-term',
  'reads-compacted-entry',
  'chunks-kept',
];

const INSTALLS = '    if (index > this.commitIndex) {';
const ENTERS = '    if (isBefore(this.state, message.view) && this.proofs.isNewView(message))';

/** After RedisLabs/raft#49, rabbitmq/ra#508 and besu-eth/besu#7875. */
const STALLS: readonly Bug[] = [
  stallOfExample(
    'long-log-refuses-snapshot',
    'index > this.commitIndex && index < this.#lastIndex',
  ),
  stallOfExample('old-snapshot-gets-no-reply', 'index <= this.commitIndex'),
  {
    group: 'stalls',
    name: 'repeated-proposal-rejected',
    scenarios: scenariosOf('pbft').slice(0, 1),
    edit: {
      file: 'pbft/views.ts',
      find: ENTERS,
      replace: `
    for (const { prePrepare } of message.viewChanges.flatMap((v) => v.prepared)) {
      const { view, sequence } = prePrepare;
      if (this.state.log.get(sequence)?.committed) continue;
      if (!message.prePrepares.some((p) => p.view === view && p.sequence === sequence)) return;
    }
${ENTERS}`,
    },
  },
];

export const BUGS: readonly Bug[] = [
  ...Object.keys(RAFT_BUGS).map((name) => withOption('raft', name, scenariosOf('raft'))),
  ...Object.keys(PAXOS_BUGS).map((name) => withOption('paxos', name, scenariosOf('paxos'))),
  ...WITH_SLOW_START.map((name) => withOption('slow', name, scenariosOf('raft', './slow.ts'))),
  ...WITH_CALLBACKS.map((name) =>
    withOption('callbacks', name, scenariosOf('raft', './callbacks/node.mjs')),
  ),
  ...STALLS,
];

/** The guide's tests of such a protocol, for the folder of a trial. */
function scenariosOf(library: keyof typeof LIBRARIES, protocol?: string): SubjectInput[] {
  const { module, tests } = LIBRARIES[library];
  return tests.map((keys) => ({ ...keys, protocol: protocol ?? `./${module}` }));
}

function withOption(group: Bug['group'], name: string, scenarios: readonly SubjectInput[]): Bug {
  const options = { bugs: [name] };
  return { group, name, scenarios: scenarios.map((scenario) => ({ ...scenario, options })) };
}

/** A follower in the Raft of `init --class` ignores a snapshot if `condition` holds. */
function stallOfExample(name: string, condition: string): Bug {
  return {
    group: 'stalls',
    name,
    scenarios: scenariosOf('raft', './consensus/node.ts'),
    edit: {
      file: 'consensus/raft.ts',
      find: INSTALLS,
      replace: `    if (${condition}) return;\n${INSTALLS}`,
    },
  };
}

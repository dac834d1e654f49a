/** Rafts, Paxoses and PBFTs that are written as libraries. */
import { BUGS as CALL_RAFT_BUGS } from './call-raft/bugs.ts';
import { editorOf } from './edits.ts';
import { BUGS as HEIGHT_PBFT_BUGS } from './height-pbft/bugs.ts';
import { FLAWS } from './numbered-pbft/flaws.ts';
import { BUGS as PLANTED, type PlantedBug } from './planted-pbft/bugs.ts';
import { byEdit, byOption, byzantineTests, crashTests } from './right-class.ts';
import type { Change, RightClass } from './right-class.ts';
import { BLIND_PAXOS_BUGS, BLIND_PBFT_BUGS } from './whole-class/blind-bugs.ts';
import { PAXOS_BUGS, RAFT_BUGS } from './whole-class/bugs.ts';

const paxos = editorOf('paxos.ts');
const paxosNode = editorOf('node.ts');

function plantedIn(folder: PlantedBug['folder']): Record<string, Change> {
  return byEdit(Object.entries(PLANTED).filter(([, bug]) => bug.folder === folder));
}

export const LIBRARIES = {
  raft: {
    folder: 'corpus/whole-class',
    module: 'glue/raft.ts',
    tests: crashTests(),
    bugs: byOption(Object.keys(RAFT_BUGS)),
  },
  'call-raft': {
    folder: 'corpus/call-raft',
    module: 'node.ts',
    tests: crashTests(),
    bugs: Object.fromEntries(CALL_RAFT_BUGS.map((bug) => [bug, { options: { bug } }])),
  },
  paxos: {
    folder: 'corpus/whole-class',
    module: 'glue/paxos.ts',
    tests: crashTests(),
    bugs: { ...byOption(Object.keys(PAXOS_BUGS)), ...byEdit(Object.entries(BLIND_PAXOS_BUGS)) },
  },
  // The first three nodes are acceptors, and the fourth only learns.
  'paxos-with-learner': {
    folder: 'classes/voting',
    module: 'node.ts',
    tests: [{ cluster_config: { nodes: 4 } }],
    edits: [
      paxosNode.replace('{ id, members, send,', '{ id, members: members.slice(0, 3), send,'),
      paxos.after(
        'this.ballot = 0;\n    clearTimeout(this.timer);',
        'if (!this.options.members.includes(this.options.id)) return;',
      ),
      paxos.replace(
        'of options.members) {\n      if (id !== options.id)',
        "of [...options.members, 'n4']) {\n      if (id !== options.id)",
      ),
    ],
  },
  pbft: {
    folder: 'corpus/whole-class',
    module: 'glue/pbft.ts',
    tests: byzantineTests(),
    bugs: { ...byEdit(Object.entries(BLIND_PBFT_BUGS)), ...plantedIn('whole-class') },
  },
  'numbered-pbft': {
    folder: 'corpus/numbered-pbft',
    module: 'node.mjs',
    tests: byzantineTests(),
    bugs: { ...byEdit(Object.entries(FLAWS), 'pbft.mjs'), ...plantedIn('numbered-pbft') },
  },
  'height-pbft': {
    folder: 'corpus/height-pbft',
    module: 'node.mjs',
    tests: byzantineTests(),
    bugs: { ...byOption(HEIGHT_PBFT_BUGS), ...plantedIn('height-pbft') },
  },
} satisfies Record<string, RightClass>;

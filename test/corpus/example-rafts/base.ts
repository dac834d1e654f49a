/** The Raft of `init --class`, of which the other files here make variants. */
import { editorOf, type Edit } from '../edits.ts';
import { CLIENTS, crashTests, type RightClass } from '../right-class.ts';

export const raft = editorOf('raft.ts');
export const node = editorOf('node.ts');

/** The guide tells users to delete the example's own invariant. */
const WITHOUT_RULE = node.replace('export const invariants', 'const invariants');

export function exampleWith(...edits: Edit[]): RightClass {
  return {
    folder: 'examples/consensus',
    module: 'node.ts',
    tests: crashTests(CLIENTS),
    edits: [WITHOUT_RULE, ...edits],
  };
}

/** A search asks the leader to hand over to another node, and no longer to change the members. */
export const TRANSFER_REQUESTS: readonly Edit[] = [
  node.replace(
    "export { membershipChanges as searchRequests } from 'schism/engine';",
    `export const searchRequests = (_options, nodes) =>
      nodes.map((to) => ({ type: 'transfer-leadership', to }));`,
  ),
  node.replace('submit({ type,', 'submit({ type, to,'),
  node.replace("if (raft.role !== 'leader') throw", 'if (!raft.isServing) throw'),
  node.before("if (typeof add === 'string')", 'if (to !== undefined) return raft.transferTo(to);'),
];

/** Prints the report of a property in which Raft throws. The argument is the folder for traces. */
import * as fc from 'fast-check';
import { reportingTo, schedules, subject } from 'schism/property';
import { paperRules, raft } from 'schism/protocols/raft';

const keepBefore: typeof paperRules.keepBefore = (_log, message) =>
  paperRules.keepBefore(null as never, message); // the caller
const protocol = raft({ ...paperRules, keepBefore });
const property = fc.property(
  schedules(subject({ protocol: './raft.ts', cluster_config: { nodes: 3 } }, { protocol })),
  (run) => run.holds(),
);

try {
  fc.assert(property, { seed: 1, reporter: reportingTo(process.argv[2] as string) });
} catch (error) {
  console.log((error as Error).message);
}

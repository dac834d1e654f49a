/** The faults that Raft, Multi-Paxos and PBFT do not promise to survive. */
import { familyOf } from '../faults/index.ts';
import { liarsIn, type Scenario } from '../scenario/index.ts';
import type { Trace } from '../trace/index.ts';
import { byzantineNodesIn } from './viewer/index.ts';

type Excess = 'lies' | 'too-many-liars' | 'lost-disk';

const NOTES: Readonly<Record<Excess, string>> = {
  lies: 'Byzantine nodes; pbft does. Lies break it',
  'too-many-liars': 'Byzantine nodes that are a third of all or more. They break it',
  'lost-disk': 'a member that returns without its disk. That breaks it',
};

/** `kinds`: those of the faults that were injected. */
function excessOf(protocol: string, kinds: readonly string[], areTooMany: boolean): Excess | null {
  const hasLies = kinds.some((kind) => familyOf(kind) === 'liars');
  if (protocol === 'pbft') return hasLies && areTooMany ? 'too-many-liars' : null;
  if (protocol !== 'raft' && protocol !== 'multi-paxos') return null;
  if (hasLies) return 'lies';
  return kinds.includes('wipe') ? 'lost-disk' : null;
}

/** A user's own rule may fail for a reason that has nothing to do with the fault. */
function isPromisedBy(protocol: string, invariant: string): boolean {
  const [group = ''] = invariant.split('/');
  return [protocol, 'history', 'liveness', 'protocol'].includes(group);
}

function excessIn({ header: { protocol, nodes }, events, footer }: Trace): Excess | null {
  if (footer?.violation && !isPromisedBy(protocol, footer.violation.invariant)) return null;
  const faults = events.flatMap(({ fault }) => (fault && !('skipped' in fault) ? [fault] : []));
  const liars = new Set(faults.flatMap(byzantineNodesIn)).size;
  const kinds = faults.map(({ kind }) => kind);
  return excessOf(protocol, kinds, 3 * liars >= nodes.length);
}

/** Whether the run's failure leaves nothing to fix. A mutant is a bug under any faults. */
export function isOutsideFaultModel(trace: Trace): boolean {
  return trace.header.mutants.length === 0 && excessIn(trace) !== null;
}

/** The same for many runs, of which only the kinds of faults are known. */
export function areOutsideFaultModel(
  scenario: Scenario,
  kinds: readonly string[],
  invariant: string,
): boolean {
  const { protocol, mutants, beyond_tolerance: isBeyond } = scenario;
  if (mutants.length > 0 || !isPromisedBy(protocol, invariant)) return false;
  return excessOf(protocol, kinds, isBeyond) !== null;
}

/** Without this note, such a failure would look like a bug in the protocol. */
export function faultModelNote(trace: Trace): string | null {
  return noteOn(trace.header.protocol, excessIn(trace));
}

type Covered = { readonly hits?: Readonly<Record<string, number>> };

/** Without this note, a pass would look like a promise. */
export function passedFaultModelNote(scenario: Scenario, covered: Covered): string | null {
  const excess = excessAmong(scenario, covered);
  const note = noteOn(scenario.protocol, excess);
  if (note === null || excess !== 'lies') return note;
  return `${note} To find such a failure, run \`schism search\` with enough \`--runs\`.`;
}

/** The note for many runs, of which some have violated these invariants. */
export function failedFaultModelNote(
  scenario: Scenario,
  covered: Covered,
  invariants: readonly string[],
): string | null {
  const { protocol } = scenario;
  if (!invariants.some((id) => isPromisedBy(protocol, id))) return null;
  return noteOn(protocol, excessAmong(scenario, covered));
}

function excessAmong(scenario: Scenario, { hits = {} }: Covered): Excess | null {
  const { protocol, cluster_config: cluster } = scenario;
  const { named, drawn } = liarsIn(scenario);
  const areTooMany = 3 * Math.max(named.length, drawn) >= cluster.nodes;
  return excessOf(protocol, Object.keys(hits), areTooMany);
}

function noteOn(protocol: string, excess: Excess | null): string | null {
  const start = `Note: ${protocol} does not promise to tolerate`;
  return excess && `${start} ${NOTES[excess]} even if it has no bug.`;
}

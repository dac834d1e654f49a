/** Rejects the settings that conflict with a `state_machine`. */
import type { Catalogue } from '../catalogue.ts';
import type { Scenario } from '../schema/scenario.ts';
import type { Located, Path } from './issues.ts';

/** The protocols that apply an ordered log of commands to a state machine. */
export const REPLICATING: readonly string[] = ['raft', 'multi-paxos', 'pbft'];

export function checkStateMachine(
  raw: Record<string, unknown>,
  sections: Partial<Scenario>,
  { protocols, failures }: Catalogue,
): Located[] {
  const { state_machine: name, protocol, options = {}, consistency_requirement: level } = sections;
  if (name === undefined || protocol === undefined) return [];
  const problems: Located[] = [];
  const refuse = (path: Path, message: string) => problems.push({ path, at: 'value', message });
  if (!REPLICATING.includes(protocol)) {
    refuse(
      ['state_machine'],
      `a state machine runs over ${REPLICATING.join(', ')}, not ${protocol}`,
    );
  } else if (protocols.get(protocol)?.hasOwnMachine !== true) {
    const unloaded = `${name} is not loaded: pass its exports, as in subject({ … }, module)`;
    refuse(['state_machine'], failures?.get(name) ?? unloaded);
  }
  const throughLog =
    'every command of your own state machine goes through the log: remove this key';
  if ((options['reads'] ?? 'log') !== 'log') refuse(['options', 'reads'], throughLog);
  if (options['read_only'] === true) refuse(['options', 'read_only'], throughLog);
  if (level !== undefined && level !== 'linearizable' && level !== 'sequential') {
    refuse(['consistency_requirement'], 'expected linearizable or sequential for a state machine');
  }
  for (const key of ['operations', 'updates']) {
    if (sections.workload === undefined || !(key in (raw['workload'] as object))) continue;
    refuse(['workload', key], `the commands come from "operation" of ${name}: remove this key`);
  }
  return problems;
}

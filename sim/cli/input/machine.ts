/** Parses `--machine`, which replaces the `machine` of a scenario. */
import { withMachine } from '../../pipeline/index.ts';
import type { Subject } from '../../load/run/index.ts';
import { machineNames, nodeKindOf, type MachineName } from '../../scenario/index.ts';
import { UsageError } from '../terminal/index.ts';

export function machineNamed(text: string | undefined): MachineName | undefined {
  const name = machineNames.find((one) => one === text);
  if (name !== undefined || text === undefined) return name;
  throw new UsageError(`--machine: expected harsh, linux or mild, found "${text}"`);
}

/** For a folder of scenarios, which may have some without programs. */
export function withMachineIfAny(subject: Subject, text: string | undefined): Subject {
  return nodeKindOf(subject).machine === undefined ? subject : withMachineFlag(subject, text);
}

export function withMachineFlag(subject: Subject, text: string | undefined): Subject {
  const name = machineNamed(text);
  if (name === undefined) return subject;
  if (nodeKindOf(subject).machine !== undefined) return withMachine(subject, name);
  throw new UsageError(`--machine: applies to programs only, and ${subject.file} has none`);
}

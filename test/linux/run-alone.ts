/** Runs one executable on the model of Linux, without the engine. */
import { openProgram } from '../../sim/programs/linux/executable.ts';
import { Machine } from '../../sim/programs/linux/machine.ts';
import { Outputs, StoredDisk, type Input } from '../../sim/programs/machine/index.ts';
import type { ProcessOptions } from '../../sim/programs/machine/index.ts';
import { hostsOf } from '../../sim/programs/cluster/network/hosts.ts';

interface Settings {
  readonly args?: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  readonly harsh?: ProcessOptions['harsh'];
  readonly seed?: number;
  /** Without it, standard input is at its end. With it, it stays open. */
  readonly stdin?: string;
  /** Virtual seconds. */
  readonly seconds?: number;
}

/** `lines` has both standard output and standard error. `end` is null if it still runs. */
export async function runAlone(path: string, settings: Settings = {}) {
  const { args = [], env = {}, seed = 1, stdin, seconds = 60 } = settings;
  const { disk } = new StoredDisk();
  const options = {
    id: 'n1',
    hosts: hostsOf(['n1']),
    seed,
    disk,
    args,
    env,
    isPiped: stdin !== undefined,
    ...(settings.harsh && { harsh: settings.harsh }),
  };
  let outputs = new Outputs(() => '');
  const machine = new Machine(await openProgram(path), options, outputs);
  const inputs: Input[] = [{ kind: 'start' }];
  if (stdin !== undefined) inputs.push({ kind: 'stdin', text: stdin });
  const lines: string[] = [];
  let [ms, wakeAt] = [0, Infinity];
  while (outputs.end === null && machine.stop === null) {
    if (inputs.length === 0 && wakeAt > 1000 * seconds) break;
    if (inputs.length === 0) ms = wakeAt;
    outputs = new Outputs(() => '');
    machine.step(
      inputs.shift() ?? { kind: 'wake' },
      { wall: ms, steady: ms, diskError: null, dns: null },
      outputs,
    );
    wakeAt = outputs.wakeAt ?? wakeAt;
    lines.push(
      ...outputs.said,
      ...outputs.acts.flatMap((act) => (act.kind === 'stdout' ? [act.text.trimEnd()] : [])),
    );
  }
  machine.dispose();
  const { calls, callsHash: hash } = machine.kernel;
  const { end, refusedCalls } = outputs;
  return { lines, end, refusedCalls, limit: machine.stop?.message ?? null, ms, calls, hash };
}

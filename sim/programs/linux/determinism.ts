/** Checks that a program is deterministic, by giving each input to two processes. */
import type { Input, Moment, Outputs, ProcessOptions } from '../machine/index.ts';
import { callName } from './call-names.ts';
import { Machine, type Stop } from './machine.ts';

const ADVICE =
  'Both had the same clock, random bytes and order of threads, so look for what the processor ' +
  'answers directly: the instructions rdrand and rdseed (std::random_device of C++), or cpuid';
const SHOWN = 60;

export class CheckedMachine extends Machine {
  readonly twin: Machine;
  private readonly newOutputs: () => Outputs;

  constructor(twin: Machine, newOutputs: () => Outputs) {
    super(twin.program, twin.kernel.options, newOutputs());
    this.twin = twin;
    this.newOutputs = newOutputs;
  }

  override step(input: Input, moment: Moment, outputs: Outputs): void {
    const [first, second] = [this.kernel, this.twin.kernel];
    const calls: [number[], number[]] = [[], []];
    [first.callLog, second.callLog] = calls;
    super.step(input, moment, outputs);
    if (this.stop !== null) return;
    this.twin.step(input, moment, this.newOutputs());
    first.callLog = second.callLog = null;
    // A limit of processor time or memory may stop only one of them.
    if (this.twin.stop !== null) return this.halt(this.twin.stop);
    const difference =
      differentText('printed', outputs.said, second.world.said) ??
      differentText('wrote', piped(outputs), piped(second.world)) ??
      differentText('sent', sent(outputs), sent(second.world)) ??
      (first.callsHash === second.callsHash ? null : differentCall(...calls)) ??
      (first.disk.digest === second.disk.digest ? null : 'it wrote different bytes to its disk');
    if (difference !== null) this.halt(notDeterministic(this, moment, difference));
  }

  override continuedWith(options: ProcessOptions): this {
    this.twin.continuedWith(options);
    return super.continuedWith(options);
  }

  override dispose(): void {
    super.dispose();
    this.twin.dispose();
  }
}

export function notDeterministic(
  { kernel }: Machine,
  { steady }: Moment,
  difference = 'it made different system calls',
): Stop {
  const when =
    `${kernel.options.id} is not deterministic: in two runs with the same inputs, ` +
    `by ${Math.round(steady)} ms`;
  return { reason: 'not-deterministic', message: `${when} ${difference}. ${ADVICE}` };
}

const piped = ({ acts }: Outputs) => acts.flatMap((act) => (act.kind === 'stdout' ? act.text : []));

const sent = ({ acts }: Outputs) =>
  acts.flatMap((act) => {
    if (act.kind === 'datagram') return act.datagram.data;
    return act.kind === 'part' ? act.message.items.filter((item) => typeof item === 'string') : [];
  });

function firstDifference<Item>(first: ArrayLike<Item>, second: ArrayLike<Item>): number | null {
  for (let i = 0; i < Math.max(first.length, second.length); i++)
    if (first[i] !== second[i]) return i;
  return null;
}

function differentText(
  verb: string,
  first: readonly string[],
  second: readonly string[],
): string | null {
  const line = firstDifference(first, second);
  if (line === null) return null;
  const texts = [first[line] ?? '', second[line] ?? ''] as const;
  const from = Math.max((firstDifference(...texts) ?? 0) - SHOWN / 2, 0);
  const [one, other] = texts.map((text) => JSON.stringify(text.slice(from, from + SHOWN)));
  return `it ${verb} ${one} and ${other}`;
}

/** A log has the number of each call, followed by the hash up to it. */
function differentCall(first: readonly number[], second: readonly number[]): string {
  const at = (firstDifference(first, second) ?? 0) & ~1;
  const [one, other] = [first[at], second[at]].map((number) =>
    number === undefined ? 'nothing' : callName(number),
  );
  return one === other
    ? `it called ${one} with different arguments or at different times`
    : `it called ${one} and ${other}`;
}

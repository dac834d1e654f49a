/** What /proc had up to Schism 0.7.0. Even the length of a text there is a part of a trace. */
import { basename } from 'node:path';
import { PAGE } from '../abi.ts';
import { STACK_TOP } from '../address-space.ts';
import { callNumber } from '../call-names.ts';
import { threadsOf, type Kernel, type Thread } from '../kernel.ts';
import type { Subject } from './process-files.ts';

const NAMES = new Set(['cmdline', 'cwd', 'exe', 'fd', 'maps', 'stat', 'status']);
const LONGEST_NAME = 15;
const LATER_CALLS = new Set(
  ['ioprio_get', 'semctl', 'semget', 'semop', 'semtimedop'].map(callNumber),
);

export const hasMinimalProc = ({ options }: Kernel): boolean =>
  options.harsh?.minimal_proc !== undefined;

/** Those versions refused these calls, and hashed none of their arguments. */
export const lacksCall = (kernel: Kernel, number: number): boolean =>
  hasMinimalProc(kernel) && LATER_CALLS.has(number);

export const isInMinimalProc = ({ reader, id }: Subject, name = ''): boolean =>
  id === reader.process.pid && NAMES.has(name);

/** A name that a thread has set outlasts `execve`, and no child inherits it. */
export const minimalName = ({ name, process }: Thread): string =>
  name || basename(process.executable).slice(0, LONGEST_NAME);

/** `text`: what the file has otherwise. */
export function minimalText({ reader, process }: Subject, name: string, text: string): string {
  if (name === 'stat')
    return `${process.pid} (node) R ${'0 '.repeat(24)}${STACK_TOP - PAGE}${' 0'.repeat(24)}\n`;
  if (name === 'cmdline') return process.args.map((one) => `${one}\0`).join('');
  if (name !== 'status') return text;
  const [first = reader] = threadsOf(reader.kernel, process);
  return text
    .replace(/^Name:.*/, () => `Name:\t${minimalName(first)}`)
    .replace(/^State:.*/m, 'State:\tR (running)');
}

/** What /proc had up to Schism 0.7.0. Even the length of a text there is a part of a trace. */
import { PAGE } from '../abi.ts';
import { STACK_TOP } from '../address-space.ts';
import type { Kernel } from '../kernel.ts';
import type { Subject } from './process-files.ts';

const NAMES = new Set(['cmdline', 'cwd', 'exe', 'fd', 'maps', 'stat', 'status']);

export const hasMinimalProc = ({ options }: Kernel): boolean =>
  options.harsh?.minimal_proc !== undefined;

export const isInMinimalProc = ({ reader, id }: Subject, name = ''): boolean =>
  id === reader.process.pid && NAMES.has(name);

/** `text`: what the file has otherwise. */
export function minimalText({ process }: Subject, name: string, text: string): string {
  if (name === 'stat')
    return `${process.pid} (node) R ${'0 '.repeat(24)}${STACK_TOP - PAGE}${' 0'.repeat(24)}\n`;
  return name === 'status' ? text.replace(/^State:.*/m, 'State:\tR (running)') : text;
}

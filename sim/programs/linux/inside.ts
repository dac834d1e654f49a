/** Looks into a Linux node as it is after an event. A spare machine is used, so no run changes. */
import { Outputs, type Process as Life } from '../machine/index.ts';
import { MILLISECOND, SIG } from './abi.ts';
import { watched } from './calls/processes.ts';
import { raiseInProcess, sentBy } from './calls/signals.ts';
import { writeCore, type Core } from './core-file.ts';
import { stackOf } from './ending.ts';
import { LimitReached, NotModelled } from './errors.ts';
import { withoutProject } from './files/places.ts';
import { Incarnation } from './incarnation.ts';
import type { Kernel, Process } from './kernel.ts';
import { runThreads } from './scheduler.ts';

const DUMP = /^goroutine \d|most recent call first|^Full thread dump/;
const TIME_TO_DUMP = 100 * MILLISECOND;

export const isOnLinux = (life: Life): boolean => life instanceof Incarnation;

/** The first process that is not just waiting for a child, as a start script does. */
function programOf({ processes }: Kernel): Process | undefined {
  const running = processes.filter(({ status }) => status === null);
  return running.find(({ executable }) => !/\/(?:ba|da|z|k)?sh$/.test(executable)) ?? running[0];
}

/** A program that has ended is shown as it was just before. Null if it has not started. */
export function coreOf(life: Life, path: string): Core | null {
  if (!(life instanceof Incarnation)) return null;
  let core: Core | null = null;
  life.repeatLastStep((kernel, step) => {
    if (life.lastTick.end !== null) {
      watched.set(kernel, (process, status) => {
        if (status !== 0 || process === kernel.processes[0])
          core ??= writeCore(kernel, process, status % 128, path);
      });
    }
    step();
    const process = programOf(kernel);
    if (process !== undefined) core ??= writeCore(kernel, process, 0, path);
  });
  return core;
}

/** The lines that show each thread's stack; none unless the program runs. */
export function stacksOf(life: Life): string[] {
  if (!(life instanceof Incarnation)) return [];
  let lines: string[] = [];
  life.repeatLastStep((kernel, step) => {
    step();
    const process = programOf(kernel);
    if (process === undefined) return;
    const found = kernel.threads.flatMap((thread) => {
      const stack = stackOf(thread);
      return stack.length > 0 ? stack : `thread ${thread.id} is in code without symbols`;
    });
    lines = dumpOf(kernel, process) ?? found;
  });
  return lines.map(withoutProject);
}

/** Go and Java print their stacks on SIGQUIT, and Python on SIGABRT. */
function dumpOf(kernel: Kernel, process: Process): string[] | null {
  const signal = [SIG.QUIT, SIG.ABRT].find((one) => (process.actions[one]?.handler ?? 0) > 1);
  if (signal === undefined) return null;
  const { said } = (kernel.world = new Outputs(() => ''));
  try {
    raiseInProcess(kernel, process, sentBy(1, signal));
    const end = kernel.now + TIME_TO_DUMP;
    for (let due = kernel.now; due < end; due = runThreads(kernel, TIME_TO_DUMP))
      kernel.now = Math.max(kernel.now, due);
  } catch (error) {
    if (!(error instanceof NotModelled || error instanceof LimitReached)) throw error;
  }
  const start = said.findIndex((line) => DUMP.test(line));
  if (start < 0) return null;
  return said[start]?.startsWith('goroutine') ? goroutinesIn(said) : said.slice(start);
}

/** One line for each call, without the runtime's own calls and goroutines. */
function goroutinesIn(dump: readonly string[]): string[] {
  return dump
    .join('\n')
    .split('\n\n')
    .flatMap((block) => {
      const calls = [...block.matchAll(/^(\S+)\(.*\)\n\t(.*:\d+)/gm)]
        .filter(([, name = '']) => !/^(?:runtime|internal)[./]/.test(name))
        .map(([, name, place]) => `  ${name}  ${place}`);
      const [, name, state] = /^(goroutine \d+) .*?(\[.*)/m.exec(block) ?? [];
      return name === undefined || calls.length === 0 ? [] : [`${name} ${state}`, ...calls];
    });
}

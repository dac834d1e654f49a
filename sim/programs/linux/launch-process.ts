/** Starts a process without a parent: a node's first one, or a command that runs beside it. */
import { addThread, execute, firstSettings } from './calls/processes.ts';
import { uptimeOf } from './choices.ts';
import { shareCore } from './core.ts';
import { CallError, notModelled } from './errors.ts';
import { addDescriptor } from './files/open-file.ts';
import { firstCall, type Located } from './first.ts';
import type { Kernel, OpenFile, Process } from './kernel.ts';
import type { Stepper } from './stepper.ts';

/** `streams`: its standard input, output and error. */
export function launchProcess(
  kernel: Kernel,
  program: Located & { readonly empty: Stepper },
  args: readonly string[],
  streams: readonly OpenFile[],
): Process {
  const call = firstCall(program, args, kernel);
  const process: Process = {
    pid: ++kernel.lastId,
    parent: null,
    memory: program.empty.fork(),
    status: null,
    descriptors: new Map(),
    actions: [],
    pending: [],
    cwd: call.cwd,
    umask: 0o022,
    executable: program.path,
    args,
    name: '',
    startedAt: uptimeOf(kernel),
    strings: { args: 0, env: 0, end: 0 },
    heapEnd: 0,
    nextMapping: 0,
    imageBase: 0,
    hasSharedMemory: false,
    ...firstSettings(kernel.lastId),
  };
  kernel.processes.push(process);
  shareCore(program.empty, kernel.processes);
  for (const file of streams) addDescriptor(process, file);
  try {
    execute(addThread(kernel, process, process.pid), call);
  } catch (error) {
    if (!(error instanceof CallError)) throw error;
    notModelled(`starting ${program.path}, which fails with ${error.message}`);
  }
  return process;
}

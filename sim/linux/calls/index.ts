/** The table of system calls. A call that is not in it makes the run inconclusive. */
import { callNumber } from '../call-names.ts';
import type { Handler } from '../kernel.ts';
import { descriptorCalls } from './descriptors.ts';
import { fileCalls } from './files.ts';
import { futexCalls } from './futex.ts';
import { memoryCalls } from './memory.ts';
import { nameCalls } from './names.ts';
import { pollCalls } from './poll.ts';
import { processCalls } from './processes.ts';
import { signalCalls } from './signals.ts';
import { systemCalls } from './system.ts';
import { timeCalls } from './time.ts';
import { timerCalls } from './timers.ts';

const subjects = [
  descriptorCalls,
  fileCalls,
  futexCalls,
  memoryCalls,
  nameCalls,
  pollCalls,
  processCalls,
  signalCalls,
  systemCalls,
  timeCalls,
  timerCalls,
];

/** By the number of the call. */
export const handlers: (Handler | undefined)[] = Array.from({ length: 512 }, () => undefined);
for (const [name, handler] of subjects.flatMap((calls) => Object.entries(calls)))
  handlers[callNumber(name)] = handler;

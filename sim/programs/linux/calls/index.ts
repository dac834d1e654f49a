/** The handler of each call in `support.ts`. Any other call is refused. */
import { E } from '../abi.ts';
import { callNumber } from '../call-names.ts';
import type { Calls, Handler } from '../kernel.ts';
import { aioCalls } from './aio.ts';
import { childCalls } from './children.ts';
import { counterCalls } from './counters.ts';
import { descriptorCalls } from './descriptors.ts';
import { withDiskWaits } from './disk-waits.ts';
import { fileCalls } from './files.ts';
import { futexCalls } from './futex.ts';
import { lockCalls } from './locks.ts';
import { memoryCalls } from './memory.ts';
import { messageCalls } from './messages.ts';
import { nameCalls } from './names.ts';
import { pollCalls } from './poll.ts';
import { processCalls } from './processes.ts';
import { segmentCalls } from './segments.ts';
import { semaphoreCalls } from './semaphores.ts';
import { signalCalls } from './signal-calls.ts';
import { socketOptionCalls } from './socket-options.ts';
import { socketCalls } from './sockets.ts';
import { statusCalls } from './status.ts';
import { support } from './support.ts';
import { systemCalls } from './system.ts';
import { timeCalls } from './time.ts';
import { timerCalls } from './timers.ts';
import { userCalls } from './users.ts';

// prettier-ignore
export const implemented = Object.assign({},
  childCalls, counterCalls, descriptorCalls, fileCalls, futexCalls, lockCalls, memoryCalls,
  nameCalls, pollCalls, processCalls, signalCalls, socketCalls, statusCalls, systemCalls, timeCalls,
  timerCalls, messageCalls, socketOptionCalls, aioCalls, userCalls, segmentCalls, semaphoreCalls,
) as Calls;

function absent(name: string): Handler {
  // A rest parameter does not count as declared, so nothing of the call is hashed.
  return (...[{ kernel }]) => {
    kernel.refusals.noteAbsent(name, kernel.calls);
    return E.NOSYS;
  };
}

/** By the number of the call. */
export const handlers: (Handler | undefined)[] = Array.from({ length: 512 }, () => undefined);
for (const { level, names } of support)
  for (const name of names)
    handlers[callNumber(name)] =
      level === 'absent' ? absent(name) : withDiskWaits(name, implemented[name]);

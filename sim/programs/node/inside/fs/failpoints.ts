/** The places in `fs` at which a failpoint can strike, and the record of the calls. */
import type { FileCallName } from '../../../../engine/index.ts';
import type { FileOperation } from '../../../machine/call-order.ts';
import { running, runtime } from '../../runtime.ts';
import { stallCall } from './blocking.ts';
import { fileError } from './errors.ts';

/** An asynchronous call. The process goes on while it stalls. */
export interface PoolWork {
  stallMs: number;
}

let current: PoolWork | null = null;

export function onPool<Result>(work: PoolWork, act: () => Result): Result {
  const before = current;
  current = work;
  try {
    return act();
  } finally {
    current = before;
  }
}

/** Call it just before the call takes effect. Returns whether it has to fail. */
export function failsAt(call: FileCallName, path: string): boolean {
  const it = running();
  if (it.end !== null) return false;
  const hit = it.onFileCall?.(call, path);
  if (hit?.effect === 'stall') {
    if (current === null) stallCall(hit.stallMs);
    else current.stallMs += hit.stallMs;
  }
  if (hit?.effect === 'fail') it.world.noteCall?.({ kind: 'failure' });
  return hit?.effect === 'fail';
}

/** Call it when an operation has taken effect. */
export function noteFile(operation: FileOperation): void {
  runtime.tracer?.onFileCall();
  running().world.noteCall?.(operation);
}

export function reach(call: FileCallName, path: string, syscall: string = call): void {
  if (failsAt(call, path)) throw fileError('EIO', syscall, path);
}

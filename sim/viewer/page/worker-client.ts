/**
 * Sends requests to the worker. Its script is inlined in the page, so that it works from file://.
 */
import { source } from './app-state.ts';
import type { ProbeAnswer, ProbeRequest, WorkerAnswer, WorkerRequest } from '../fork/request.ts';

/** The worker's script; defined by scripts/build-viewer.mjs. */
declare const SCHISM_WORKER: string;

let worker: Worker | null = null;
let next = 0;
const waiting = new Map<number, (answer: WorkerAnswer | ProbeAnswer) => void>();

export function ask(request: WorkerRequest): Promise<WorkerAnswer>;
export function ask(request: ProbeRequest): Promise<ProbeAnswer>;
export function ask(request: WorkerRequest | ProbeRequest): Promise<WorkerAnswer | ProbeAnswer> {
  worker ??= start();
  const id = next++;
  return new Promise((resolve) => {
    waiting.set(id, resolve);
    worker?.postMessage({ id, request }, {});
  });
}

function start(): Worker {
  const url = URL.createObjectURL(
    new Blob([source.value.own ?? '', '\n', SCHISM_WORKER], { type: 'text/javascript' }),
  );
  const made = new Worker(url);
  made.addEventListener('message', (event: MessageEvent<{ id: number; answer: WorkerAnswer }>) => {
    const { id, answer } = event.data;
    waiting.get(id)?.(answer);
    waiting.delete(id);
  });
  made.addEventListener('error', ({ message }) => {
    for (const resolve of waiting.values()) resolve({ type: 'failed', problem: message });
    waiting.clear();
    worker = null;
  });
  return made;
}

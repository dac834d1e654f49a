/** The page's web worker. It runs the engine, so that the user interface never blocks. */
import { answerLive } from '../live/answer.ts';
import type { LiveRequest } from '../live/request.ts';
import { answer } from './fork.ts';
import { lessonFile } from './lesson-file.ts';
import { probe } from './probe.ts';
import type { LessonRequest, ProbeRequest, WorkerRequest } from './request.ts';

/** Defined by scripts/build-viewer.mjs. */
declare const SCHISM_VERSION: string;

type Request = WorkerRequest | ProbeRequest | LiveRequest | LessonRequest;

interface Question {
  readonly data: { readonly id: number; readonly request: Request };
}

interface WorkerScope {
  addEventListener(type: 'message', listener: (event: Question) => void): void;
  postMessage(message: unknown, options: object): void;
}

const scope = globalThis as unknown as WorkerScope;
scope.addEventListener('message', ({ data: { id, request } }) => {
  scope.postMessage({ id, answer: answerTo(request) }, {});
});

function answerTo(request: Request): unknown {
  if (request.type === 'lesson') return lessonFile(request);
  if (request.type === 'probe') return probe(request);
  if (request.type === 'fork' || request.type === 'run') return answer(request, SCHISM_VERSION);
  return answerLive(request, SCHISM_VERSION);
}

/** The health check of `ready: { url }`. As under Docker, it runs on the program's own machine. */
import type * as Http from 'node:http';
import { running } from '../../runtime.ts';
import { find } from '../modules/index.ts';
import { HEALTH } from '../../../machine/part.ts';

/** Polls until the check passes. Polling does not keep the process alive. */
export function pollHealth(url: string, pauseMs = HEALTH.firstPauseMs): void {
  const it = running();
  const { get } = find(url.startsWith('https') ? 'https' : 'http') as typeof Http;
  let isOver = false;
  const end = (result: string) => {
    if (isOver) return;
    isOver = true;
    request.destroy();
    it.world.report?.(['health', result]);
    const next = () => pollHealth(url, HEALTH.nextPauseMs(pauseMs));
    if (result !== 'passed') it.timers.set(next, pauseMs).unref();
  };
  const options = { agent: false, timeout: HEALTH.timeoutMs, rejectUnauthorized: false };
  const request = get(url, options, (response) => {
    const { statusCode = 0 } = response;
    response.on('error', () => {});
    end(statusCode < 400 ? 'passed' : `status ${statusCode}`);
  });
  request.on('timeout', () => end('no answer'));
  request.on('error', (error: NodeJS.ErrnoException) => end(error.code ?? error.message));
}

/** A check that does not end still lets Ctrl-C end the command. */
import { spawnSync } from 'node:child_process';
import { expect } from 'vitest';
import { needsLinux } from '../helpers/needs.ts';
import { slow } from '../helpers/slow.ts';

const urlOf = (path: string): string => JSON.stringify(new URL(`../../${path}`, import.meta.url));

/** It checks for ever, and repeats the signal, because it cannot know when the watch has begun. */
const ENDLESS = `
  import { check, counter } from ${urlOf('invariants/history/index.ts')};
  import { processIo } from ${urlOf('sim/cli/terminal/process-io.ts')};
  const call = { client: 'c', outcome: 'ok', invokedAt: 0, completedAt: 1 };
  const history = [{ ...call, input: { type: 'read' }, output: 1 }];
  processIo().onInterrupt(() => {});
  for (let checks = 0; ; checks++) {
    check(history, counter(), { consistency: 'sequential' });
    if (checks % 5000 === 0) process.kill(process.pid, 'SIGINT');
  }`;

slow('Ctrl-C ends a long check', { timeout: 60_000 }, () => {
  needsLinux();
  const flags = ['--import', 'tsx', '--input-type=module', '--eval', ENDLESS];
  const options = { encoding: 'utf8', timeout: 50_000, killSignal: 'SIGKILL' } as const;
  const stderr = expect.stringContaining('interrupted: the check of a history has not ended');
  expect(spawnSync(process.execPath, flags, options)).toMatchObject({ status: 130, stderr });
});

/** The work of a Linux process follows from its system calls, and not from what is cached. */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { workOf } from '../../../sim/engine/index.ts';
import { GeneratedScenario } from '../../../sim/frontends/property/index.ts';
import { runScenario } from '../../../sim/trace/index.ts';
import { temporaryFolder } from '../../cli/harness.ts';
import { isSkipped, missingC } from './nodes.ts';

const run = join(temporaryFolder(), 'busy');
const SOURCE = `#include <stdlib.h>
#include <unistd.h>
int main(int count, char **arguments) {
  usleep(200000);
  for (int i = atoi(arguments[1]); i > 0; i--) access("/data", F_OK);
  for (;;) sleep(10);
}`;

async function workBySeed(calls: number, seeds: string): Promise<number[]> {
  const programs = { app: { run, args: [String(calls)] } };
  const text = JSON.stringify({ programs, duration: '1s' });
  const { subject } = await GeneratedScenario.open(text, '1');
  return seeds.split(' ').map((seed) => workOf(runScenario(subject.prepare(seed)).world));
}

describe.skipIf(isSkipped('system calls', missingC))('the work of an executable', () => {
  test('counts each call, from a boot, a known step or a snapshot', async () => {
    execFileSync('gcc', ['-w', '-xc', '-', '-o', run], { input: SOURCE });
    const [idle = 0] = await workBySeed(0, '17');
    expect(await workBySeed(50, '17 17 18 17')).toEqual(Array(4).fill(idle + 50 * 4));
  });
});

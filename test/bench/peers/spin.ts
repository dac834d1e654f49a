/** Compiles and runs Spin's verifier for paxos.pml. Needs Linux. */
import { execFileSync, spawnSync } from 'node:child_process';
import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { treeCpuMs } from '../process.ts';

export interface Model {
  readonly nodes: number;
  readonly proposers: number;
  readonly bug: number;
}

interface Verified {
  readonly cpuMs: number;
  readonly isFound: boolean;
  readonly states: number;
}

export function hasSpin(): boolean {
  return spawnSync('spin', ['-V']).status === 0 && spawnSync('gcc', ['--version']).status === 0;
}

export function spin({ nodes, proposers, bug }: Model, crashes: number, cwd: string): Verified {
  copyFileSync(join(import.meta.dirname, 'paxos.pml'), join(cwd, 'paxos.pml'));
  const before = treeCpuMs();
  const constants = [`-DN=${nodes}`, `-DP=${proposers}`, `-DBUG=${bug}`, `-DCRASHES=${crashes}`];
  execFileSync('spin', [...constants, '-a', 'paxos.pml'], { cwd });
  execFileSync('gcc', ['-O2', '-w', '-DSAFETY', 'pan.c', '-o', 'pan'], { cwd });
  const printed = execFileSync(join(cwd, 'pan'), ['-E', '-w24'], { cwd, encoding: 'utf8' });
  return {
    cpuMs: treeCpuMs() - before,
    isFound: printed.includes('assertion violated'),
    states: Number(/(\d+) states, stored/.exec(printed)?.[1]),
  };
}

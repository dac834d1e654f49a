/** A stress test of one version of a pair on Linux: the same rounds, with no pause between them. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePort } from '../../outside/free-port.ts';
import { commandOf } from './build.ts';
import type { Pair } from './pairs.ts';
import type { Outcome, Version } from './simulated.ts';
import { workload } from './workload.ts';

const HOST = '127.0.0.1';
/** Of one start without kills. A server's time is counted when it has ended. */
const ROUNDS = 2000;

/** Of this process and its ended children. */
function processorSeconds(): number {
  const fields = readFileSync('/proc/self/stat', 'latin1')
    .replace(/^.*\) /, '')
    .split(' ');
  return fields.slice(11, 15).reduce((sum, ticks) => sum + Number(ticks), 0) / 100;
}

/** From another process: a timer of this one fires only at certain points of a round. */
function killSoon(pid: number): Promise<unknown> {
  const delay = (0.002 + 0.02 * Math.random()).toFixed(6);
  return once(spawn('sh', ['-c', `sleep ${delay}; kill -9 ${pid}`], { stdio: 'ignore' }), 'exit');
}

export async function native(pair: Pair, version: Version, seconds: number): Promise<Outcome> {
  const [command, ...first] = commandOf(pair.file);
  const port = Number(process.env['RACES_PORT'] ?? (await freePort()));
  const folder = mkdtempSync(join(tmpdir(), 'races-'));
  const args = [...first, version, HOST, String(port), folder];
  const lasting = workload(HOST, port, pair.verbs);

  async function failureOfOneStart(): Promise<string | null> {
    const load = pair.needsKills ? lasting : workload(HOST, port, pair.verbs);
    const server = spawn(command, args, { stdio: ['ignore', 'pipe', 'inherit'] });
    const ended = once(server, 'exit');
    let killed: Promise<unknown> | undefined;
    try {
      await Promise.race([once(server.stdout, 'data'), ended]);
      if (pair.needsKills) killed = killSoon(Number(server.pid));
      for (let round = 0; round < ROUNDS; round++) {
        const result = await load.round();
        if (result === 'closed') {
          if (pair.needsKills) await ended;
          return server.signalCode === 'SIGKILL' ? null : 'the server closed a connection';
        }
        if (result !== 'answered') return result;
      }
      return null;
    } finally {
      await killed;
      server.kill('SIGKILL');
      await ended;
      load.close();
    }
  }

  const began = processorSeconds();
  try {
    for (let runs = 1; ; runs++) {
      const failure = await failureOfOneStart();
      const spent = processorSeconds() - began;
      if (failure !== null || spent >= seconds) return { runs, seconds: spent, failure };
    }
  } finally {
    rmSync(folder, { recursive: true });
  }
}

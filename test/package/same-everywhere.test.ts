/** The same scenario and seed give the same hash under another Node, and from the bundle. */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { describe, expect } from 'vitest';
import { secondNode } from '../../scripts/second-node.mjs';
import { cli, main } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';
import { needs } from '../helpers/needs.ts';

const root = join(import.meta.dirname, '../..');
const scenarios = ['scenarios/split-brain.yaml', 'scenarios/raft/lossy-reordering-network.yaml'];
const asked = ['--seed', '20260117', '--no-trace', '--json'];
const other = secondNode();

/** Hashes that a command prints for the scenarios. */
function hashes(program: string, args: readonly string[], cwd: string): string[] {
  const all = [...args, 'run', ...scenarios, ...asked];
  const text = execFileSync(program, all, {
    cwd,
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  return hashesIn(text);
}

function hashesIn(json: string): string[] {
  return (JSON.parse(json) as { hash: string }[]).map(({ hash }) => hash);
}

/** From the separate sources, in this process. */
const here = hashesIn((await cli(['run', ...scenarios, ...asked])).out);

describe('the hash of a run', () => {
  slow('is the same under another version of Node', () => {
    needs('a second Node: npm run second-node', other !== null);
    expect(hashes(other as string, main, root)).toEqual(here);
  });

  slow('is the same from the bundle of the command line', () => {
    expect(hashes(process.execPath, main, root)).toEqual(here);
  });
});

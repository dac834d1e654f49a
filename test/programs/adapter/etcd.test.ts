/** The installed etcd under the ready workload, with one member cut off from the others. */
import { readFileSync } from 'node:fs';
import { describe, expect } from 'vitest';
import { installedCommand } from '../../../sim/programs/linux/index.ts';
import { slow } from '../../helpers/slow.ts';
import { Project } from './project.ts';
import { needs } from '../../helpers/needs.ts';

const canRun =
  process.platform === 'linux' && process.arch === 'x64' && Boolean(installedCommand('etcd', '.'));

const project = new Project();

describe("etcd's adapter", () => {
  slow.each([
    ['linearizable', 0, 'passed'],
    ['serializable', 1, '✗ workload/register'],
  ])('with %s reads ends with code %i (seed 1)', async (READS, code, text) => {
    needs('etcd, on Linux for x64', canRun);
    const adapter = project.adapter(
      readFileSync('scenarios/servers/clients/etcd-adapter.ts', 'utf8'),
    );
    const result = await project.run({
      programs: { etcd: { run: 'etcd', count: 3 } },
      workload: { adapter, env: { READS } },
      faults: [{ at: '500ms', partition: [['etcd-1'], ['etcd-2', 'etcd-3']], for: '4s' }],
      duration: '5s',
      recovery_time: '30s',
    });
    expect(result).toEqual([code, expect.stringContaining(text)]);
  });
});

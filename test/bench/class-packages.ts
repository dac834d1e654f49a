/** What the guide's Raft gains by sharing a package, and whether its pass advises that. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { mock } from 'node:test';
import * as fc from 'fast-check';
import { plugin, schedules, subject } from 'schism/property';

const FOLDER = './out/class-packages';
const EXAMPLE = '../../test/examples/consensus/node.ts';
const PACKAGES = ['lodash', 'zod', 'protobufjs', 'yaml', 'bson'];
const VALUES = 100;

export function classPackagesBench(only?: string): object {
  mkdirSync(FOLDER, { recursive: true });
  // The first property also pays for compiling Schism.
  measure('immer', true);
  const rows = (only?.split(',') ?? PACKAGES).map((name) => {
    const alone = measure(name, false);
    const shared = measure(name, true);
    return {
      package: name,
      advised: alone.printed.includes('sharedPackages') ? 'yes' : 'no',
      'for each node, ms': alone.ms,
      'shared, ms': shared.ms,
      ratio: Number((alone.ms / shared.ms).toFixed(1)),
    };
  });
  return { rows };
}

function measure(name: string, isShared: boolean): { ms: number; printed: string } {
  const protocol = `${FOLDER}/${name}-${isShared ? 'shared' : 'alone'}.js`;
  const lines = [
    `import '${name}';`,
    `export { default, searchRequests } from '${EXAMPLE}';`,
    isShared ? `export const sharedPackages = ['${name}'];` : '',
  ];
  writeFileSync(protocol, lines.join('\n'));
  const stderr = mock.method(process.stderr, 'write', () => true);
  const before = process.cpuUsage();
  try {
    const invariants = ['liveness/every-member-decides'];
    const cluster = subject({ protocol, cluster_config: { nodes: 3 }, invariants });
    const property = fc.property(schedules(cluster), (run) => run.holds());
    fc.assert(property, { seed: 1, numRuns: VALUES, plugins: [plugin()] });
  } finally {
    stderr.mock.restore();
  }
  const { user, system } = process.cpuUsage(before);
  const printed = stderr.mock.calls.map((call) => String(call.arguments[0])).join('');
  return { ms: Math.round((user + system) / 1000), printed };
}

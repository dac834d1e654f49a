/**
 * The long outside tests of guides, campaigns and others' software. Together they would fill CI,
 * so a commit runs one quarter. The quarters take about the same time (seconds.json).
 */
export const quarters: readonly (readonly string[])[] = [
  [
    'compiled/guide',
    'guide/guide',
    'help/examples',
    'install/fast-check',
    'postgres/server-features',
    'report-lines',
    'servers/servers',
    'sql/anomalies',
    'sql/guide',
    'sql/libraries',
  ],
  [
    'contributing',
    'guide/lock',
    'install/site',
    'languages/nodes',
    'packages/sync-engines',
    'real-node/real-node',
    'servers/adapters',
    'servers/databases',
    'services/services',
    'stand-ins/mail-and-s3',
    'try/try',
  ],
  [
    'campaign/machines',
    'campaign/newcomer',
    'classes/classes',
    'debugging',
    'frameworks/frameworks',
    'gallery',
    'guide/database',
    'install/action',
    'install/ways-in',
    'try/jest',
  ],
  [
    'campaign/backends',
    'course/course',
    'disk/races',
    'guide/sync-engine',
    'hashicorp-raft',
    'held-out',
    'install/first-minutes',
    'packages/packages',
    'stand-ins/faults',
    'try/services',
  ],
].map((names) => names.map((name) => `test/outside/${name}.outside.ts`));

/** The files that CI leaves out for a commit. Without a commit, it runs them all. */
export function leftOutFor(commit: string | undefined): string[] {
  if (commit === undefined || commit === '') return [];
  const chosen = Number(BigInt(`0x${commit}`) % BigInt(quarters.length));
  return quarters.toSpliced(chosen, 1).flat();
}

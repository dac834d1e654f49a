/**
 * The outside tests that install frameworks or follow a guide. Together they would take almost
 * half of CI, so a commit runs one quarter. The quarters take about the same time (seconds.json).
 */
export const quarters: readonly (readonly string[])[] = [
  [
    'services/services',
    'help/examples',
    'course/course',
    'install/site',
    'campaign/newcomer',
    'packages/sync-engines',
  ],
  [
    'guide/guide',
    'try/try',
    'sql/libraries',
    'compiled/guide',
    'real-node/real-node',
    'classes/classes',
  ],
  [
    'install/first-minutes',
    'frameworks/frameworks',
    'try/jest',
    'debugging',
    'stand-ins/mail-and-s3',
    'install/action',
  ],
  [
    'packages/packages',
    'install/ways-in',
    'contributing',
    'try/services',
    'guide/database',
    'sql/guide',
    'guide/lock',
  ],
].map((names) => names.map((name) => `test/outside/${name}.outside.ts`));

/** The files that CI leaves out for a commit. Without a commit, it runs them all. */
export function leftOutFor(commit: string | undefined): string[] {
  if (commit === undefined || commit === '') return [];
  const chosen = Number(BigInt(`0x${commit}`) % BigInt(quarters.length));
  return quarters.toSpliced(chosen, 1).flat();
}

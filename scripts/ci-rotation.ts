/**
 * Prints the rotated tests that CI leaves out, and on standard error why it runs the others. Its
 * argument is the last commit that has passed, if that is known.
 */
import { spawnSync } from 'node:child_process';
import { rotationFor } from '../test/helpers/rotation.ts';

/** Without a commit that has passed, the work of this time before the last commit counts as new. */
const RECENT_SECONDS = 6 * 3600;

/** Empty if the command fails. */
function git(...args: string[]): string {
  const { status, stdout } = spawnSync('git', args, { encoding: 'utf8' });
  return status === 0 ? stdout.trim() : '';
}

const [, , passed = ''] = process.argv;
const recentFrom = Number(git('log', '-1', '--format=%ct')) - RECENT_SECONDS;
const base =
  git('merge-base', passed, 'HEAD') || git('rev-list', '-1', `--min-age=${recentFrom}`, 'HEAD');

if (base === '') console.error('==> All rotated tests run: this clone has no earlier commit');
else {
  const changed = git('diff', '--name-only', '--no-renames', '-z', base).split('\0');
  const { chosen, leftOut, seconds, isOverTime } = rotationFor(git('rev-parse', 'HEAD'), changed);
  console.error(`==> Rotated tests, by the changes since ${base}:`);
  for (const { file, cause } of chosen) console.error(`  ${file}: ${cause ?? 'its turn'}`);
  if (isOverTime)
    console.error(`==> NOTICE: CI may exceed 45 minutes: these changes need ${seconds} s of tests`);
  console.log(leftOut.join(' '));
}

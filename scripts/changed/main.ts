/**
 * For `.ci/run --changed`: prints the test files for the changes since the commit in its argument.
 * It exits with 1 if a changed path has no row.
 */
import { partOf } from '../../test/helpers/sets.ts';
import { changedSince, readCheckout } from './checkout.ts';
import { select } from './select.ts';

const [commit = 'HEAD'] = process.argv.slice(2);
const changed = changedSince(commit, '.');
const { testFiles, withoutRow } = select(changed, readCheckout());

console.error(`Changed paths: ${changed.length}`);
for (const file of testFiles) {
  const isForRelease = partOf(file, 'outside') === 'release';
  if (isForRelease) console.error(`Left for .ci/run --all: ${file}`);
  else console.log(file);
}
for (const path of withoutRow) {
  console.error(`No tests are known for ${path}. Add a row to scripts/changed/table.ts.`);
  process.exitCode = 1;
}

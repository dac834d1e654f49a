/** The same code gets the same verdict from every entry point. */
import { describe } from 'vitest';
import { temporaryFolder } from '../../cli/harness.ts';
import { slow } from '../../helpers/slow.ts';
import { entryNames, expectCell, rows } from './table.ts';

const root = temporaryFolder();

describe.each(Object.entries(rows))('%s', (_, row) => {
  // A regression file is asked about a failure, and a hidden bug has none.
  const names = entryNames.filter(
    (name) => row.says[0] === 'right' || !name.includes('regressions'),
  );
  slow.each(names)('%s', (name) => expectCell(row, name, root));
});

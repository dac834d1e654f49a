/** Reads the fields of an observation that `consensus/same-data` compares. */
import { sameData, type Replica } from '../../../invariants/index.ts';
import type { ClassCode } from './code.ts';
import { mistake } from './errors.ts';
import type { Fields } from './values.ts';

/** Null for a node without data, such as a witness. */
export function replicaIn(code: ClassCode, seen: Fields): Replica | null {
  const { lastApplied, appliedData: data, cluster } = seen;
  if (data === null) return null;
  // A class may apply its entries some time after their commit, so no other index will do.
  if (data === undefined || typeof lastApplied !== 'number') {
    throw mistake(
      code,
      'observe',
      `${sameData.id} needs lastApplied, the number of the last applied entry, and appliedData, ` +
        `the data after it; found { ${Object.keys(seen).join(', ')} }`,
    );
  }
  return { cluster: typeof cluster === 'string' ? cluster : '', lastApplied, data };
}

/** `schism: {"describe":"Vote term=3","hex":"0103"}` gives a binary message its text in stories. */
import { BadReport, scan, type Fields } from './scan.ts';

type Description = readonly [bytes: string, text: string];

export const isDescription = (fields: Fields): boolean => 'describe' in fields && 'hex' in fields;

/** Throws a `BadReport`. */
export function descriptionOf({ describe, hex }: Fields, text: string): Description {
  const bytes = Buffer.from(typeof hex === 'string' ? hex : '', 'hex');
  if (typeof describe === 'string' && typeof hex === 'string' && hex.length === 2 * bytes.length) {
    return [bytes.toString('latin1'), describe];
  }
  throw new BadReport('expected a text as describe, and two digits for each byte as hex', text);
}

export function descriptionsIn(line: string): Description[] {
  if (!line.includes('describe')) return [];
  try {
    return scan(line)
      .reports.filter(({ fields }) => isDescription(fields))
      .map(({ fields, text }) => descriptionOf(fields, text));
  } catch {
    // `readReports` refuses it.
    return [];
  }
}

/**
 * What a client finds out for the checks of data, which sim/programs/cluster/checks/service judges.
 */

/** The name of the notes. A test's own names do not have this form. */
export const DATA_NOTE = 'schism: data';

interface Swept {
  /** How many resources it has read. */
  readonly found: number;
  /** It has read all of them. */
  readonly isComplete: boolean;
  /** Those that are missing, although an older one of their kind is there. */
  readonly lost: readonly string[];
}

export type DataNote =
  | { readonly kind: 'sweep' }
  | ({ readonly kind: 'swept' } & Swept)
  | {
      readonly kind: 'burst';
      readonly text: string;
      readonly statuses: readonly number[];
      /** If both succeeded: the status of the same request, sent afterwards. */
      readonly inTurn: number | null;
      readonly tookMs: number;
    };

interface Answer {
  readonly status: number;
  readonly body: unknown;
}

const claimsCreation = ({ status, body }: Answer) =>
  status === 201 ||
  /^(?!.*\b(?:already|not|if)\b).*\b(?:created|registered)\b(?!":)/i.test(
    JSON.stringify(body) ?? '',
  );

/** Null if both succeed without an id and claim no creation, so that they may be idempotent. */
export function succeededTwice(first: Answer, second: Answer): boolean | null {
  if (![first, second].every(({ status }) => status === 200 || status === 201)) return false;
  const [one, other] = [idIn(first.body), idIn(second.body)];
  if (one !== undefined && other !== undefined) return one !== other;
  return [first, second].some(claimsCreation) ? [first, second].every(claimsCreation) : null;
}

function idIn(body: unknown): unknown {
  let level = [body];
  for (let depth = 0; depth < 3; depth++) {
    const entries = level
      .flatMap((one) => (typeof one === 'object' && one !== null ? Object.entries(one) : []))
      .filter(([key]) => !/^meta/i.test(key)) as [string, unknown][];
    const own = entries.find(([key, one]) => /^(?:_?id|uuid)$/.test(key) && Object(one) !== one);
    if (own !== undefined) return own[1];
    level = entries.map(([, one]) => one);
  }
  return undefined;
}

/** Limits the requests of a sweep. Resources that are added later are not checked. */
const MOST_STORED = 40;
const [SHORTEST_PAUSE_MS, LONGEST_PAUSE_MS] = [3000, 10_000];

export class StoredPaths {
  private readonly paths = new Set<string>();
  private dueAt = SHORTEST_PAUSE_MS;

  add(path: string): void {
    if (this.paths.size < MOST_STORED) this.paths.add(path);
  }

  isDue(now: number): boolean {
    if (this.paths.size === 0 || now < this.dueAt) return false;
    this.dueAt = now + Math.min(Math.max(SHORTEST_PAUSE_MS, now / 4), LONGEST_PAUSE_MS);
    return true;
  }

  /**
   * Expiry, a limit on the number of records, a lost session and a database that is down all hide
   * the older resources too. So one counts as lost only between two reads of an older one.
   */
  async sweep(read: (path: string) => Promise<number>): Promise<Swept> {
    const older = new Map<string, string>();
    const lost: string[] = [];
    let found = 0;
    for (const path of this.paths) {
      const kind = path.replace(/[^/]*$/, '').replaceAll(/[^/]*\d[^/]*/g, '');
      const [status, witness] = [await read(path), older.get(kind)];
      if (status < 400) {
        older.set(kind, path);
        found++;
      } else if ((status === 404 || status === 410) && witness !== undefined) {
        if ((await read(witness)) < 400) lost.push(path);
      }
    }
    return { found, isComplete: found === this.paths.size, lost };
  }
}

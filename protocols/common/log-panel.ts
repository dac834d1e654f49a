/** The viewer panel for protocols that use `log.ts`: Raft, primary-backup and chain replication. */
import type { Panel, PanelCell, RequestId } from '../../sim/engine/index.ts';

/** The state fields that the panel reads. Each protocol has only some of them. */
interface Traced {
  readonly log?: {
    readonly baseIndex: number;
    readonly entries: readonly {
      readonly term: number;
      readonly request?: unknown;
      readonly command?: unknown;
    }[];
  };
  readonly role?: unknown;
  readonly currentTerm?: unknown;
  readonly term?: unknown;
  readonly epoch?: unknown;
  readonly commitIndex?: number;
  readonly committed?: number;
  readonly stable?: number;
  readonly lastApplied?: number;
  readonly applied?: number;
}

const LEADING = new Set<unknown>(['leader', 'primary', 'head', 'coordinator']);

export const logPanel: Panel = {
  columns: 'index',
  legend: "Dashed: in this node's log. Solid: this node knows that it is committed.",
  symbols: { t2: 'term 2', dashed: 'stored', '✓': 'known as committed' },
  leadFields: ['role', 'currentTerm', 'epoch', 'term'],
  lead(state) {
    const { role, currentTerm, epoch, term } = state as Traced;
    const number = currentTerm ?? epoch ?? term;
    return {
      role: typeof role === 'string' ? role : '',
      epoch: typeof number === 'number' ? number : -1,
      leads: LEADING.has(role),
    };
  },
  epochText: (epoch) => `t${epoch}`,
  row(state) {
    const { log, commitIndex, committed, stable, lastApplied, applied } = state as Traced;
    if (!Array.isArray(log?.entries)) return null;
    const commit = [commitIndex, committed, stable].find((one) => typeof one === 'number') ?? 0;
    const cells = log.entries.map(({ term, request, command }, i): PanelCell => {
      const at = log.baseIndex + i + 1;
      const text = typeof command === 'string' ? command : requestText(request);
      const stage = at <= commit ? 'decided' : 'held';
      const name = requestName(request);
      const content = [term, text, name].join(' ').trimEnd();
      return { at, epoch: term, text, request: name, stage, content };
    });
    return {
      cells,
      folded: log.baseIndex,
      marks: { commit, applied: lastApplied ?? applied ?? 0 },
    };
  },
};

/** A short label for a request: `x=1` for a write, `no-op` for none. */
export function requestText(request: unknown): string {
  if (typeof request !== 'object' || request === null) return 'no-op';
  const { command = request } = request as { readonly command?: unknown };
  const { type, key, value, ...rest } = command as Readonly<Record<string, unknown>>;
  const plain = (one: unknown) => (typeof one === 'string' ? one : JSON.stringify(one));
  if (type === 'put') return `${plain(key)}=${plain(value)}`;
  const what = key === undefined ? JSON.stringify(rest).replaceAll(/[{}"]/g, '') : plain(key);
  // Cells are narrow, so omit the type to leave room for the server names.
  if (type === 'change-membership') return what.replaceAll(':', ' ');
  const end = value === undefined ? '' : `=${plain(value)}`;
  const fields = key === undefined ? [] : Object.entries(rest);
  const more = fields.map(([name, one]) => ` ${name}=${plain(one)}`).join('');
  return `${type === undefined ? '' : plain(type)} ${what}${end}${more}`.trim();
}

/** `c1/3`. Undefined for a no-op, and for a request without a client. */
export function requestName(request: unknown): string | undefined {
  const { client, sequence } = (request ?? {}) as Partial<RequestId>;
  return client === undefined || sequence === undefined ? undefined : `${client}/${sequence}`;
}

/** `x=1 of c1/3`, for a sentence. The client `script` is the scenario or the search itself. */
export function withSender(
  text: string,
  { client, sequence }: Pick<RequestId, 'client' | 'sequence'>,
): string {
  if (client === 'script') return `${text} from the scenario's request ${sequence}`;
  return `${text} of ${client}/${sequence}`;
}

type Labelled = Pick<PanelCell, 'text' | 'request'>;

/** `x=1`, or `x=1 of c1/3` if one of `rivals` is another request with the same text. */
export function distinctText({ text, request }: Labelled, rivals: readonly Labelled[]): string {
  const isAlike = (one: Labelled): boolean =>
    one.text === text && Boolean(one.request) && one.request !== request;
  return request && rivals.some(isAlike) ? `${text} of ${request}` : text;
}

/** `"x=1" (c1/3)`. The id tells apart two requests that have the same command. */
export function requestWithId(request: RequestId): string {
  return `"${requestText(request)}" (${requestName(request)})`;
}

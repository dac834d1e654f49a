/** Validates the timeline and the schedule: one fault per entry, existing nodes, valid times. */
import { nodeName } from '../../engine/index.ts';
import { faultKinds, writableKinds, type NodeRef, type WritableKind } from '../../faults/index.ts';
import type { ProtocolEntry, ScriptCommand } from '../catalogue.ts';
import { classKind } from '../node-kind.ts';
import { parseCondition } from '../schema/condition.ts';
import { formatDuration } from '../../support/values/index.ts';
import { namesIn } from './fault-names.ts';
import type { Located, Path } from './issues.ts';
import { linkEndProblem, nodeProblem, regionProblem, type Names } from '../schema/nodes.ts';
import type { TimelineEntryConfig } from '../schema/faults.ts';
import type { ScheduleStepConfig } from '../schema/schedule.ts';
import { parseStep } from '../schema/script-grammar.ts';

/** `raw` is the data as written, which gives the location of each name. */
export function checkFaults(
  raw: Record<string, unknown>,
  entries: readonly (TimelineEntryConfig | null)[],
  names: Names,
  duration: number | undefined,
): Located[] {
  const written = raw['faults'] as readonly Record<string, unknown>[];
  return entries.flatMap((entry, i) => {
    if (entry === null) return [];
    const path = ['faults', i];
    const kinds = kindsOf(entry);
    return [
      ...checkTrigger(entry, path, names, duration),
      ...checkKinds(kinds, path, 'entry'),
      ...checkLength(entry, kinds, path),
      ...kinds.flatMap((kind) => checkFault(kind, written[i]?.[kind], [...path, kind], names)),
    ];
  });
}

export function checkSteps(
  raw: Record<string, unknown>,
  steps: readonly (ScheduleStepConfig | null)[],
  names: Names,
): Located[] {
  const written = raw['schedule'] as readonly unknown[];
  return steps.flatMap((step, i) => {
    if (step === null) return [];
    const path = ['schedule', i];
    if (typeof step === 'string') {
      const parsed = parseStep(step, names);
      return typeof parsed === 'string' ? [{ path, at: 'value', message: parsed }] : [];
    }
    const value = written[i] as Record<string, unknown>;
    const kinds = kindsOf(step);
    return [
      ...checkKinds(kinds, path, 'step'),
      ...kinds.flatMap((kind) => checkFault(kind, value[kind], [...path, kind], names)),
    ];
  });
}

/** Asks the protocol to validate the commands in the timeline and the schedule. */
export function checkRequests(
  parts: {
    readonly faults: readonly (TimelineEntryConfig | null)[];
    readonly schedule: readonly (ScheduleStepConfig | null)[];
  },
  entry: ProtocolEntry | undefined,
  names: Names,
  options: Readonly<Record<string, unknown>> | undefined,
): Located[] {
  const nodes = Array.from({ length: names.nodes }, (_, i) => nodeName(i));
  const problemAt = (path: Path, command: ScriptCommand | null): Located[] => {
    const list = Object.entries(command ?? {}).find(([, value]) => Array.isArray(value));
    if (list !== undefined && entry?.nodeKind !== classKind) {
      const message = 'expected text or a number; only a class takes a list';
      return [{ path: [...path, list[0]], at: 'value', message }];
    }
    const message = command && (entry?.requestProblem?.(command, nodes, options) ?? null);
    return message === null ? [] : [{ path, at: 'value', message }];
  };
  return [
    ...parts.faults.flatMap((fault, i) => problemAt(['faults', i, 'request'], commandOf(fault))),
    ...parts.schedule.flatMap((step, i) => {
      const path = typeof step === 'string' ? ['schedule', i] : ['schedule', i, 'request'];
      return problemAt(path, commandOf(step, names));
    }),
  ];
}

/** Only a protocol with several versions can be upgraded. */
export function checkUpgrades(
  parts: Parameters<typeof checkRequests>[0],
  entry: ProtocolEntry | undefined,
  kinds: readonly string[],
): Located[] {
  const updated: Path[] = [
    ...parts.faults.flatMap((fault, i) => (fault?.upgrade ? [['faults', i, 'upgrade']] : [])),
    ...parts.schedule.flatMap((step, i) => {
      if (typeof step === 'string') return /^\s*upgrade\b/.test(step) ? [['schedule', i]] : [];
      return step?.upgrade ? [['schedule', i, 'upgrade']] : [];
    }),
    ...kinds.flatMap((kind, i) => (kind === 'upgrades' ? [['random_faults', 'kinds', i]] : [])),
  ];
  if (entry === undefined || updated.length === 0) return [];
  if ((entry.create([]).versions ?? 1) > 1) return [];
  const message = `${entry.name} has only one version, so it cannot be upgraded`;
  return updated.map((path) => ({ path, at: 'value', message }));
}

/** Returns the command of a request. Null for other items and for malformed ones. */
function commandOf(item: object | string | null, names?: Names): ScriptCommand | null {
  if (typeof item === 'string') {
    const step = names === undefined ? item : parseStep(item, names);
    const isRequest = typeof step === 'object' && step.type === 'fault';
    return isRequest && step.fault.kind === 'request' ? step.fault.command : null;
  }
  const { request } = (item ?? {}) as { readonly request?: ScriptCommand };
  if (request === undefined) return null;
  const { node: _node, in_history: _h, request_number: _n, in_flight: _f, ...command } = request;
  return command;
}

/** The kinds of fault that an entry names. */
export function kindsOf(entry: object): WritableKind[] {
  return writableKinds.filter((kind) => (entry as Record<string, unknown>)[kind] !== undefined);
}

function checkTrigger(
  entry: TimelineEntryConfig,
  path: Path,
  names: Names,
  duration: number | undefined,
): Located[] {
  const { at, when, after } = entry;
  if ((at === undefined) === (when === undefined)) {
    const message =
      at === undefined
        ? 'expected a trigger: "at: 1s" or "when: leader elected"'
        : 'expected either at or when, found both';
    return [{ path, at: 'value', message }];
  }
  if (at !== undefined && after !== undefined) {
    return [{ path: [...path, 'after'], at: 'key', message: '"after" requires "when", not "at"' }];
  }
  if (at !== undefined && duration !== undefined && at >= duration) {
    const message = `the run ends at ${formatDuration(duration)}, so this fault would never happen`;
    return [{ path: [...path, 'at'], at: 'value', message }];
  }
  if (when === undefined) return [];
  const condition = parseCondition(when);
  if (typeof condition === 'string' || !('among' in condition)) return [];
  return (condition.among ?? []).flatMap((name: NodeRef): Located[] => {
    const message = nodeProblem(name, names);
    return message === null ? [] : [{ path: [...path, 'when'], at: 'value', message }];
  });
}

function checkKinds(kinds: readonly WritableKind[], path: Path, what: string): Located[] {
  const [first, second] = kinds;
  if (first === undefined) {
    const message = `expected a fault in this ${what}: ${writableKinds.join(', ')}`;
    return [{ path, at: 'value', message }];
  }
  if (second === undefined) return [];
  const message = `expected one fault in an ${what}, found ${kinds.join(' and ')}: split it in two`;
  return [{ path: [...path, second], at: 'key', message: message.replace('an step', 'a step') }];
}

function checkLength(
  entry: TimelineEntryConfig,
  kinds: readonly WritableKind[],
  path: Path,
): Located[] {
  const [kind] = kinds;
  if (entry.failpoint?.effect === 'stall' && entry.for === undefined)
    return [{ path, at: 'value', message: 'a stall needs `for`: how long the call takes' }];
  if (entry.failpoint?.effect === 'fail' && entry.for !== undefined)
    return [{ path: [...path, 'for'], at: 'key', message: 'only one call fails: remove "for"' }];
  if (entry.for === undefined || kind === undefined || faultKinds[kind].ends !== null) {
    return [];
  }
  const message = `${kind} has no duration: remove "for"`;
  return [{ path: [...path, 'for'], at: 'key', message }];
}

function checkFault(kind: WritableKind, value: unknown, path: Path, names: Names): Located[] {
  const what = faultKinds[kind].form.names;
  const problems = namesIn(kind, value).flatMap((found): Located[] => {
    const message =
      what === 'regions'
        ? regionProblem(found.name, names.regions)
        : what === 'links'
          ? linkEndProblem(found.name, names)
          : nodeProblem(found.name, names);
    return message === null ? [] : [{ path: [...path, ...found.path], at: 'value', message }];
  });
  return [
    ...problems,
    ...checkSides(value, path),
    ...checkDisk(kind, value, path),
    ...checkLinks(kind, value, path),
  ];
}

/** A node cannot be on two sides of a partition. */
function checkSides(value: unknown, path: Path): Located[] {
  const inMap = !Array.isArray(value) && typeof value === 'object' && value !== null;
  const sides = inMap ? (value as Record<string, unknown>)['sides'] : value;
  if (!Array.isArray(sides) || !sides.every(Array.isArray)) return [];
  const where = new Map<unknown, number>();
  const root: Path = inMap ? [...path, 'sides'] : path;
  return (sides as unknown[][]).flatMap((side, i) =>
    side.flatMap((node, j): Located[] => {
      const before = where.get(node);
      where.set(node, i);
      if (before === undefined) return [];
      const message =
        before === i
          ? `${String(node)} is already on this side`
          : `${String(node)} is already on side ${before + 1}: a node cannot be on two sides`;
      return [{ path: [...root, i, j], at: 'value', message }];
    }),
  );
}

function checkLinks(kind: WritableKind, value: unknown, path: Path): Located[] {
  if (faultKinds[kind].form.names !== 'links') return [];
  const { between, from, to } = Object(value) as Record<string, unknown>;
  if (between === undefined || (from ?? to) === undefined) return [];
  const message = 'expected either "between", or "from" and "to"; found both';
  return [{ path: [...path, 'between'], at: 'key', message }];
}

function checkDisk(kind: WritableKind, value: unknown, path: Path): Located[] {
  if (kind !== 'disk') return [];
  const { problem, by } = value as { problem: string; by?: unknown };
  if (problem === 'slow' && by === undefined) {
    return [{ path, at: 'value', message: 'a slow disk needs `by`: how much longer a sync takes' }];
  }
  if (problem === 'slow' || by === undefined) return [];
  return [
    { path: [...path, 'by'], at: 'key', message: `"by" requires problem: slow, not ${problem}` },
  ];
}

/**
 * Takes the secrets out of a trace, as it is written. Names, faults and hashes stay, because a
 * replay follows them. Only programs read files, so other nodes have only their scenario's secrets.
 */
import { isMapping } from '../../engine/index.ts';
import { withoutSecrets } from '../../load/registry/index.ts';
import { PROGRAMS } from '../../scenario/index.ts';
import { maskedValue, mayHaveSecrets, secretHider, secretMask } from '../../support/io/index.ts';
import { frame, frameHead, frameHeads, FrameType, joinParts, magic } from '../../trace/index.ts';
import { textHash, traceDecoder, traceEncoder, type Sink } from '../../trace/index.ts';
import type { Snapshot, TraceEvent, TraceFooter, TraceHeader } from '../../trace/index.ts';
import type { TracedViolation } from '../../trace/index.ts';

/** Such a key is the name of a field, even if an env file has the same word. */
const FIELD = /^[a-z_]{1,15}$/i;

export function headerWithoutSecrets(header: TraceHeader): TraceHeader {
  const text = withoutSecrets(header.scenario.text);
  return { ...header, scenario: { ...header.scenario, text, hash: textHash(text) } };
}

/** The sink must get whole frames. A frame without a secret keeps its bytes. */
export function hidingSecrets(sink: Sink): Sink {
  let names: readonly string[] | null = null;
  return (part) => {
    const [type] = part;
    const payload = part.subarray(frameHead);
    const write = (value: object): void =>
      sink(frame(type as FrameType, traceEncoder().encode(value)));
    if (type === FrameType.header) {
      const header = traceDecoder().decode(payload) as TraceHeader;
      const hidden = headerWithoutSecrets(header);
      const isSame = hidden.scenario.text === header.scenario.text;
      if (header.protocol === PROGRAMS || !isSame) names = header.nodes;
      return isSame ? sink(part) : write(hidden);
    }
    if (names === null || !mayHaveSecrets(payload)) return sink(part);
    const value = traceDecoder().decode(payload) as object;
    // A program may have read another env file since the last frame.
    new Hider(names).inFrame(type, value);
    write(value);
  };
}

export function traceWithoutSecrets(bytes: Uint8Array): Uint8Array {
  const frames = frameHeads(bytes).map(({ start, length }) =>
    bytes.subarray(start, start + frameHead + length),
  );
  const parts: Uint8Array[] = [];
  frames.forEach(hidingSecrets((part) => void parts.push(part)));
  return parts.every((part, i) => part === frames[i]) ? bytes : joinParts([magic, ...parts]);
}

/** Changes the decoded value of a frame in place. */
class Hider {
  private readonly hide: (text: string) => string;
  /** Most strings of a frame repeat. */
  private readonly hidden = new Map<string, string>();

  constructor(names: readonly string[]) {
    this.hide = secretHider(names);
  }

  inFrame(type: number | undefined, value: object): void {
    if (type === FrameType.footer) this.inViolation((value as TraceFooter).violation);
    else if (type === FrameType.snapshot) {
      for (const node of (value as Snapshot).nodes) node.state = this.inData(node.state);
    } else for (const event of [value].flat()) this.inEvent(event as TraceEvent);
  }

  /** The frame `start` has some of the same fields. */
  private inEvent(event: TraceEvent): void {
    if (event.kind !== 'fault') {
      if (event.words !== undefined) event.words = this.inText(event.words);
      if ('payload' in event) event.payload = this.inData(event.payload);
    }
    for (const { event: log } of event.logs ?? []) {
      if (log.context) log.context = this.inData(log.context);
    }
    for (const patch of (event.changes ?? []).flatMap(({ patches }) => patches)) {
      patch.path = patch.path.map((key) => (typeof key === 'string' ? this.inKey(key) : key));
      if (patch.path[0] !== 'state' && patch.path.length === 1) continue;
      if ('value' in patch) patch.value = this.inData(patch.value);
      if ('before' in patch) patch.before = this.inData(patch.before);
    }
    if (event.invoked) event.invoked.command = this.inData(event.invoked.command);
    for (const one of event.outcomes ?? []) one.completion = this.inData(one.completion);
    this.inViolation(event.violation);
  }

  /** Reports quote it, so it has their masks. */
  private inViolation(violation: TracedViolation | null | undefined): void {
    if (!violation) return;
    const mask = secretMask();
    for (const one of [...violation.facts, ...(violation.operations ?? [])])
      one.text = mask(one.text);
    const { message, witness, key, formerKey, aliases } = violation;
    Object.assign(violation, maskedValue({ message, key, formerKey, aliases }, mask));
    violation.witness = this.inData(witness);
  }

  private inData<Value>(value: Value): Value {
    if (typeof value === 'string') return this.inText(value) as Value;
    if (Array.isArray(value)) return value.map((one: unknown) => this.inData(one)) as Value;
    if (!isMapping(value)) return value;
    const fields = Object.entries(value).map(([key, one]) => [this.inKey(key), this.inData(one)]);
    return Object.fromEntries(fields) as Value;
  }

  private inKey(key: string): string {
    return FIELD.test(key) ? key : this.inText(key);
  }

  private inText(text: string): string {
    const hidden = this.hidden.get(text) ?? this.hide(text);
    this.hidden.set(text, hidden);
    return hidden;
  }
}

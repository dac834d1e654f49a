/**
 * Takes the secrets out of a trace, as it is written. Names and hashes stay, because a replay
 * follows them. What a replay performs gets references, and never a mask.
 */
import { contentHash, isMapping } from '../../engine/index.ts';
import {
  mayStateSecrets,
  referrerOfAll,
  sourcesOf,
  withoutSecrets,
} from '../../load/registry/index.ts';
import { Draft } from '../../scenario/index.ts';
import { maskedValue, mayHaveSecrets, secretHider, secretMask } from '../../support/io/index.ts';
import { replacedInChanges } from '../recheck/secrets.ts';
import { runsOwnCode, secretFilesOf } from '../saved-secrets.ts';
import { frame, frameHead, frameHeads, FrameType, joinParts, magic } from '../../trace/index.ts';
import { same, textHash, traceEncoder, unpack, type Sink } from '../../trace/index.ts';
import type { Snapshot, TraceEvent, TraceFooter, TraceHeader } from '../../trace/index.ts';
import type { TracedViolation } from '../../trace/index.ts';

/** Such a key is the name of a field, even if an env file has the same word. */
const FIELD = /^[a-z_]{1,15}$/i;

type Sources = ReturnType<typeof sourcesOf>;

export function headerWithoutSecrets(header: TraceHeader): TraceHeader {
  const text = withoutSecrets(header.scenario.text);
  return { ...header, scenario: { ...header.scenario, text, hash: textHash(text) } };
}

/** The sink must get whole frames. A frame without a secret keeps its bytes. */
export function hidingSecrets(sink: Sink): Sink {
  let names: readonly string[] | null = null;
  let sources: Sources = new Map();
  let readsFiles = false;
  return (part) => {
    const [type] = part;
    // A late failure is recorded again, so a second file may begin in the same sink.
    if (type === magic[0]) return sink(part);
    const payload = part.subarray(frameHead);
    const write = (value: object): void =>
      sink(frame(type as FrameType, traceEncoder().encode(value)));
    if (type === FrameType.header) {
      const header = unpack(payload) as TraceHeader;
      const hidden = headerWithoutSecrets(header);
      const isSame = hidden.scenario.text === header.scenario.text;
      const { text } = header.scenario;
      readsFiles = runsOwnCode(header);
      if (mayStateSecrets(text)) sources = sourcesOf(Draft.of(text));
      if (readsFiles || !isSame) names = header.nodes;
      return isSame ? sink(part) : write(hidden);
    }
    if (names === null || (sources.size === 0 && !mayHaveSecrets(payload))) return sink(part);
    const value = unpack(payload) as object;
    // A program may have read another env file since the last frame.
    new Hider(names, sources).inFrame(type, value);
    const files = type === FrameType.footer ? secretFilesOf(sources, readsFiles) : undefined;
    if (files !== undefined) (value as TraceFooter).secretFiles ??= files;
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
  private readonly sources: Sources;
  private refer: ((text: string) => string) | undefined;

  constructor(names: readonly string[], sources: Sources) {
    this.sources = sources;
    this.hide = secretHider(names);
  }

  inFrame(type: number | undefined, value: object): void {
    if (type === FrameType.footer) this.inFooter(value as TraceFooter);
    else if (type === FrameType.snapshot) {
      for (const node of (value as Snapshot).nodes) node.state = this.inData(node.state);
    } else for (const event of [value].flat()) this.inEvent(event as TraceEvent);
  }

  private inFooter(footer: TraceFooter): void {
    const { violation, search, story, omitted } = footer;
    this.inViolation(violation);
    if (story) footer.story = maskedValue(story);
    if (omitted?.whole?.story) omitted.whole.story = maskedValue(omitted.whole.story);
    if (search) search.changes = replacedInChanges(search.changes, referrerOfAll(this.sources));
  }

  /** A scripted request may have a secret of the scenario, and a lie any that a node has sent. */
  private inFault(event: TraceEvent, real: NonNullable<TraceEvent['fault']>): void {
    const refer = (this.refer ??= referrerOfAll(this.sources));
    const fault = { ...maskedValue(real, refer) };
    // These are only shown, and may end in the middle of a secret.
    for (const key of ['truth', 'told']) if (key in fault) fault[key] = this.inData(fault[key]);
    if (same(fault, real)) return;
    const faultHash = event.faultHash ?? contentHash(real) >>> 0;
    Object.assign(event, { fault, faultHash, payload: maskedValue(event.payload, refer) });
    if (event.words !== undefined) event.words = this.inText(refer(event.words));
  }

  /** The frame `start` has some of the same fields. */
  private inEvent(event: TraceEvent): void {
    const { fault } = event;
    if (fault?.kind === 'request' || fault?.kind === 'lie') this.inFault(event, fault);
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

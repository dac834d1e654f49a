/**
 * Caches recent messages. Broadcasts and equal replies are common, and each message is seen when it
 * is sent and when it arrives. Comparing it with the latest of its type is much cheaper than
 * hashing, describing and packing it.
 */
import { contentHash, contentWords, eventStem, isForkable } from '../engine/index.ts';
import type { AnyMessage, Payload, PendingEvent, SendRecord, World } from '../engine/index.ts';
import type { RecordedSend } from './file/pack-event.ts';
import { Cached } from './file/packer.ts';

/** The cache sizes: messages per type, stems, and types. */
const LATEST = 4;
const MOST_STEMS = 4096;
const MOST_TYPES = 256;

/** What equal messages have in common. */
interface Known {
  readonly type: MessageType;
  /** See `tokenize`. */
  readonly tokens: readonly unknown[];
  readonly hash: number;
  /** Null until one arrives. `words` stays null if it is empty. */
  payload: Cached<AnyMessage> | null;
  words: Cached<string> | null;
}

class MessageType {
  readonly name: Cached<string>;
  /** The newest first. */
  readonly latest: Known[] = [];
  private readonly stems = new Map<number, Cached<string>>();

  constructor(name: string) {
    this.name = new Cached(name);
  }

  stemOf(world: World, event: PendingEvent): Cached<string> {
    const link = (event.from + 1) * world.actors + event.actor;
    let stem = this.stems.get(link);
    if (stem === undefined) {
      if (this.stems.size === MOST_STEMS) this.stems.clear();
      this.stems.set(link, (stem = new Cached(eventStem(world, event))));
    }
    return stem;
  }
}

export function isMessage(payload: Payload): payload is AnyMessage {
  return typeof (payload as Partial<AnyMessage> | null)?.type === 'string';
}

export class Messages {
  private readonly types = new Map<string, MessageType>();
  private readonly tokens: unknown[] = [];

  /** As `sendOf`. */
  sent({ from, to, payload, dropped }: SendRecord): RecordedSend {
    const { type, hash } = this.of(payload as AnyMessage);
    return { from, to, type: type.name, content: hash, dropped: dropped ?? undefined };
  }

  private of(message: AnyMessage): Known {
    const { tokens } = this;
    const type = this.typeOf(message.type);
    const { latest } = type;
    const count = tokenize(message, tokens, 0);
    for (const known of latest) if (areEqual(known.tokens, tokens, count)) return known;
    const hash = contentHash(message) >>> 0;
    const known = { type, tokens: tokens.slice(0, count), hash, payload: null, words: null };
    for (let i = Math.min(latest.length, LATEST - 1); i > 0; i--)
      latest[i] = latest[i - 1] as Known;
    latest[0] = known;
    return known;
  }

  /** The cache entry for this event's message, with its payload and description. */
  arrived(world: World, event: PendingEvent): Known {
    const known = this.of(event.payload as AnyMessage);
    if (known.payload === null) {
      const words = contentWords(world.protocol, event);
      known.words = words === '' ? null : new Cached(words);
      known.payload = new Cached(event.payload as AnyMessage);
    }
    // A handler may have mutated the equal message that arrived first.
    known.payload.value = event.payload as AnyMessage;
    return known;
  }

  private typeOf(name: string): MessageType {
    let type = this.types.get(name);
    if (type === undefined) {
      if (this.types.size === MOST_TYPES) this.types.clear();
      this.types.set(name, (type = new MessageType(name)));
    }
    return type;
  }
}

const [LIST, OBJECT, END] = [{}, {}, {}];

/**
 * Flattens all names and values into `tokens` from index `from`, and returns the end. The tokens
 * stay valid even if a handler mutates the message.
 */
function tokenize(value: object, tokens: unknown[], from: number): number {
  let at = from;
  if (Array.isArray(value)) {
    tokens[at++] = LIST;
    for (let i = 0; i < value.length; i++) {
      const item: unknown = value[i];
      if (typeof item === 'object' && item !== null) at = tokenize(item, tokens, at);
      else tokens[at++] = item;
    }
  } else {
    // A forkable value never matches, so its message is not cached.
    if (isForkable(value)) return ((tokens[at] = {}), at + 1);
    tokens[at++] = OBJECT;
    for (const field in value) {
      const item = (value as Readonly<Record<string, unknown>>)[field];
      tokens[at++] = field;
      if (typeof item === 'object' && item !== null) at = tokenize(item, tokens, at);
      else tokens[at++] = item;
    }
  }
  tokens[at] = END;
  return at + 1;
}

function areEqual(known: readonly unknown[], tokens: readonly unknown[], count: number): boolean {
  if (known.length !== count) return false;
  for (let i = 0; i < count; i++) if (known[i] !== tokens[i]) return false;
  return true;
}

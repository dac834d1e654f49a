/** The parts of the messages that the adversary has seen, indexed by their shape. */
import { isEqual, isForkable, type Signature } from '../../engine/index.ts';
import { isSignature, typeOf } from './structure.ts';

export type Part = Readonly<Record<string, unknown>>;

export function isPart(value: unknown): value is Part {
  return typeof value === 'object' && value !== null && !Array.isArray(value) && !isForkable(value);
}

/** A client's request is one value, which a lie may replace but does not take apart. */
export function isRequest(value: Part): boolean {
  return 'client' in value && 'command' in value && !('type' in value);
}

/** The records in a value, outermost first, without requests and signatures. */
export function partsIn(value: unknown, found: Part[] = []): Part[] {
  if (Array.isArray(value)) for (const item of value) partsIn(item, found);
  else if (isPart(value) && !isSignature(value) && !isRequest(value)) {
    found.push(value);
    for (const item of Object.values(value)) partsIn(item, found);
  }
  return found;
}

/** The signature of a signed record, or the value itself if it is a signature. */
export function signatureOf(value: unknown): Signature | undefined {
  if (isSignature(value)) return value;
  if (!isPart(value) || isRequest(value)) return undefined;
  return Object.values(value).find(isSignature);
}

/** Whether it is a table whose keys are the signers of its values. */
export function isBySigner(record: Part): boolean {
  return Object.keys(record).every((key) => signatureOf(record[key])?.signer === key);
}

/** Whether a node has signed something in this value. */
export function holdsSignature(value: unknown): boolean {
  if (typeof value !== 'object') return false;
  if (Array.isArray(value)) return value.some(holdsSignature);
  if (!isPart(value) || isRequest(value)) return false;
  return isSignature(value) || Object.values(value).some(holdsSignature);
}

/** How often `word` occurs in a value. */
export function mentions(value: unknown, word: unknown): number {
  if (isEqual(value, word)) return 1;
  if (!Array.isArray(value) && !isPart(value)) return 0;
  return Object.values(value).reduce((sum: number, item) => sum + mentions(item, word), 0);
}

function shapeOf(part: Part): string {
  return `${typeof part['type'] === 'string' ? part['type'] : ''} ${Object.keys(part).join()}`;
}

/** A whole message, and the node that has sent it. */
export interface Said {
  readonly message: Part;
  readonly by: string;
}

export class SeenParts {
  /** Oldest first. */
  readonly said: Said[] = [];
  private readonly messages = new Set<Part>();
  /** Most lies need no parts, so only this many messages have been taken apart. */
  private read = 0;
  private readonly known = new Set<Part>();
  private readonly byShape = new Map<string, Part[]>();
  private readonly byTag = new Map<number, Part>();

  add(message: Part, by = ''): void {
    if (!this.messages.has(message)) this.said.push({ message, by });
    this.messages.add(message);
  }

  /** The types of the messages between nodes. */
  get types(): unknown[] {
    return [...new Set(this.said.flatMap(({ message }) => message['type'] ?? []))];
  }

  ofType(model: Part): Said[] {
    return this.said.filter(({ message }) => typeOf(message) === typeOf(model));
  }

  /** The parts with the same type and fields, oldest first. */
  like(part: Part): readonly Part[] {
    this.readAll();
    return this.byShape.get(shapeOf(part)) ?? [];
  }

  /** The parts of any type that have at least these fields. */
  having(names: readonly string[]): Part[] {
    this.readAll();
    const groups = [...this.byShape.values()];
    const fitting = groups.filter(([first = {}]) => names.every((name) => name in first));
    return ([] as Part[]).concat(...fitting);
  }

  /** The part in which a signature first appeared, such as the vote behind a certificate. */
  originOf({ tag }: Signature): Part | undefined {
    this.readAll();
    return this.byTag.get(tag);
  }

  private readAll(): void {
    for (const { message } of this.said.slice(this.read)) {
      for (const part of partsIn(message).filter((one) => !this.known.has(one))) {
        this.known.add(part);
        const tag = signatureOf(part)?.tag;
        if (tag !== undefined && !this.byTag.has(tag)) this.byTag.set(tag, part);
        const shape = shapeOf(part);
        if (this.byShape.get(shape)?.push(part) === undefined) this.byShape.set(shape, [part]);
      }
    }
    this.read = this.said.length;
  }
}

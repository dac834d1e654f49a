/** NATS: a request with the first reply to its inbox, and JetStream's JSON without its defaults. */
import { cut, joined, LONGEST_BODY, shortText, type DecodedMessage } from './message.ts';

export const opensNats = (data: string): boolean => data.startsWith('INFO {"server_id"');

const WITH_BODY = /^(H?)(PUB|MSG)\s+(.*\S)\s+(\d+)$/i;
/** Fields of JetStream's replies that repeat the request, or differ in every one. */
const HIDDEN =
  /^(?:type|config|created|time|ts|hdrs|replicas|limits|\w+_(?:ts|group|active|since|account))$/;

export class NatsStream {
  private readonly unread = { up: '', down: '' };
  /** The requests that have no reply yet, by their inbox. */
  private readonly pending = new Map<string, DecodedMessage>();
  /** By their id. A consumer's reply has the subject of its message, and not of the inbox. */
  private readonly subscriptions = new Map<string, string>();

  read(data: string, up: boolean): readonly DecodedMessage[] {
    const [side, decoded] = [up ? 'up' : 'down', [] as DecodedMessage[]] as const;
    let rest = this.unread[side] + data;
    for (let end; (end = rest.indexOf('\r\n')) >= 0; rest = rest.slice(end + 2)) {
      const line = rest.slice(0, end);
      const [, hasHead, verb, middle = '', size] = WITH_BODY.exec(line) ?? [];
      if (verb === undefined) {
        decoded.push(...this.control(line));
        continue;
      }
      const [start, words] = [end + 2, middle.split(/\s+/)];
      end = start + Number(size);
      if (rest.length < end + 2) break;
      const split = start + (hasHead ? Number(words.pop()) : 0);
      const [head, body] = [rest.slice(start, split), rest.slice(split, end)];
      decoded.push(up ? this.published(words, head, body) : this.delivered(words, head, body));
    }
    this.unread[side] = rest;
    return decoded;
  }

  /** Leaves out pings, inboxes and the handshake, which may hold a password. */
  private control(line: string): DecodedMessage[] {
    const [name = '', subject = '', ...rest] = line.split(/\s+/);
    if (name === 'SUB') this.subscriptions.set(rest.at(-1) ?? '', subject);
    const isShown = name === '-ERR' || (name === 'SUB' && !subject.startsWith('_INBOX.'));
    return isShown ? [{ name, words: '', text: () => shortText(line, 80), part: 'notice' }] : [];
  }

  private published([subject = '', inbox]: string[], head: string, body: string): DecodedMessage {
    const content = () => (subject.startsWith('$JS.API.') ? fieldsText(body) : bodyText(body));
    const text = () => lineOf(subject.replace(/^\$JS\.(?:API\.)?/, ''), headText(head), content());
    const message = { name: 'PUB', words: '', text, part: inbox ? 'ask' : 'notice' } as const;
    if (inbox) this.pending.set(inbox, message);
    return message;
  }

  private delivered([subject = '', id = '']: string[], head: string, body: string): DecodedMessage {
    const inbox = this.pending.has(subject) ? subject : (this.subscriptions.get(id) ?? '');
    const request = this.pending.get(inbox);
    this.pending.delete(inbox);
    const isOfApi = /^\{"(?:type":"io\.nats\.|stream":|error":\{"code")/.test(body);
    const content = () => (isOfApi ? fieldsText(body, HIDDEN) : bodyText(body));
    const text = () =>
      lineOf(subject.startsWith('_INBOX.') ? '' : subject, headText(head), content()) || 'ok';
    if (request === undefined) return { name: 'MSG', words: '', text, part: 'notice' };
    const isError = head.startsWith('NATS/1.0 5') || (isOfApi && body.includes('"error":{'));
    return { name: 'MSG', words: '', text, part: 'answer', request, isError };
  }
}

const lineOf = (...parts: string[]): string => joined(...parts).replaceAll(/\p{C}/gu, '?');

const bodyText = (body: string): string =>
  body === '' ? '' : shortText(body.trimEnd(), LONGEST_BODY);

function headText(head: string): string {
  const [first = '', ...lines] = head.split('\r\n');
  const status = first.slice('NATS/1.0 '.length);
  if (status !== '') return status === '503' ? 'no responders' : status;
  const shown = lines.filter((line) => !/^(?:authorization|cookie|nats-time-stamp):/i.test(line));
  return joined(...shown.map((line) => line.replace(/^(?:Nats-)?([^:]*): */, '$1=')));
}

function fieldsText(json: string, hidden?: RegExp): string {
  const fieldsOf = (object: object): string[] =>
    Object.entries(object).flatMap(([name, value]: [string, unknown]) => {
      if (hidden && (hidden.test(name) || (!value && name !== 'seq' && name !== 'messages')))
        return [];
      if (name === 'data') return bodyText(Buffer.from(String(value), 'base64').toString('latin1'));
      if (typeof value !== 'object' || value === null) return `${name}=${String(value)}`;
      if (Array.isArray(value)) return `${name}=${JSON.stringify(value)}`;
      return `${name}={${fieldsOf(value).join(' ')}}`;
    });
  try {
    const parsed = JSON.parse(json) as { error?: { description?: unknown } };
    const error = parsed.error?.description;
    return cut(typeof error === 'string' ? error : fieldsOf(parsed).join(' '), LONGEST_BODY);
  } catch {
    return bodyText(json);
  }
}

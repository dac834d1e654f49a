/** HTTP/2 frames as lines of JSON. Both ends are simulated, and this keeps traces readable. */

export type Headers = Readonly<Record<string, unknown>>;
type Field = readonly [name: string, value: string];

export interface Frame {
  readonly type:
    'SETTINGS' | 'HEADERS' | 'DATA' | 'TRAILERS' | 'RST_STREAM' | 'PING' | 'PONG' | 'GOAWAY';
  /** The stream id. In a GOAWAY, the last stream that was accepted. */
  readonly id?: number;
  readonly fields?: readonly Field[];
  /** Bytes as latin1 text. */
  readonly data?: string;
  readonly isLast?: boolean;
  readonly code?: number;
  readonly settings?: object;
}

/** The first bytes that each end sends. */
const PREFACE = '{"type":"SETTINGS"';

/** The first chunk of a connection may be shorter than the preface. */
export const mayBePreface = (text: string): boolean =>
  PREFACE.startsWith(text.slice(0, PREFACE.length));

export const failure = (code: string, message: string): Error =>
  Object.assign(new Error(message), { code: `ERR_HTTP2_${code}` });

export function fieldsOf(headers: Headers): Field[] {
  return Object.entries(headers).flatMap(([name, values]) =>
    [values ?? []].flat().map((value: unknown): Field => [name.toLowerCase(), String(value)]),
  );
}

export function headersOf(fields: readonly Field[]): Headers {
  const headers = Object.create(null) as Record<string, unknown>;
  for (const [name] of fields) {
    const values = fields.filter(([other]) => other === name).map(([, value]) => value);
    if (name === ':status') headers[name] = Number(values[0]);
    else
      headers[name] = name === 'set-cookie' ? values : values.join(name === 'cookie' ? '; ' : ', ');
  }
  return headers;
}

/** Protocol Buffers for the messages of api.ts, so that the scenario needs no package. */
import { HIGHEST, MAX_INT64, MESSAGES } from './api.ts';

interface Field {
  readonly number: number;
  readonly name: string;
  readonly type: string;
  readonly isList: boolean;
}

const FIELDS = new Map(
  Object.entries(MESSAGES).map(([message, fields]) => [message, fields.split(', ').map(fieldOf)]),
);

function fieldOf(written: string): Field {
  const [number, name = '', type = ''] = written.split(' ');
  return { number: Number(number), name, type: type.replace('*', ''), isList: type[0] === '*' };
}

function varint(value: number | string | bigint): string {
  let [bytes, rest] = ['', BigInt.asUintN(64, BigInt(value))];
  for (; rest > 127n; rest >>= 7n) bytes += String.fromCharCode(128 + Number(rest & 127n));
  return bytes + String.fromCharCode(Number(rest));
}

function encodeField({ number, type }: Field, value: unknown): string {
  if (type === 'id') return varint(8 * number) + varint(`0x${String(value)}`);
  if (type === 'lease') return varint(8 * number) + varint(String(value));
  if (value === HIGHEST) return varint(8 * number) + varint(MAX_INT64);
  if (type === 'int' || type === 'bool') return varint(8 * number) + varint(Number(value));
  if (type.includes('|'))
    return varint(8 * number) + varint(type.split('|').indexOf(String(value)));
  const bytes = type === 'bytes' ? String(value) : encode(type, value as object);
  return varint(8 * number + 2) + varint(bytes.length) + bytes;
}

export function encode(type: string, message: object): string {
  let bytes = '';
  for (const field of FIELDS.get(type) ?? []) {
    const value = (message as Record<string, unknown>)[field.name] ?? [];
    for (const one of [value].flat()) bytes += encodeField(field, one);
  }
  return bytes;
}

function valueOf(type: string, raw: bigint | string): unknown {
  if (typeof raw === 'string') return type === 'bytes' ? raw : decode(type, raw);
  if (type === 'id') return raw.toString(16);
  const signed = BigInt.asIntN(64, raw);
  if (type === 'lease' && !Number.isSafeInteger(Number(signed))) return String(signed);
  if (type === 'int' || type === 'lease') return Number(signed);
  return type === 'bool' ? raw > 0n : type.split('|')[Number(raw)];
}

/** Leaves out unknown fields. etcd has none of a fixed width. */
export function decode(type: string, bytes: string): object {
  const message: Record<string, unknown> = {};
  let at = 0;
  const next = (): bigint => {
    let [value, shift] = [0n, 0n];
    do value |= BigInt(bytes.charCodeAt(at) & 127) << shift;
    while (bytes.charCodeAt(at++) > 127 && (shift += 7n) < 70n);
    return value;
  };
  while (at < bytes.length) {
    const [tag, number] = [Number(next()), next()];
    const raw = tag % 8 === 2 ? bytes.slice(at, (at += Number(number))) : number;
    const field = FIELDS.get(type)?.find((one) => one.number === tag >> 3);
    if (field === undefined) continue;
    const value = valueOf(field.type, raw);
    if (field.isList) ((message[field.name] ??= []) as unknown[]).push(value);
    else message[field.name] = value;
  }
  return message;
}

export const isDefault = (value: unknown): boolean =>
  !value || (Array.isArray(value) && value.length === 0);

const escaped = (byte: string): string => `\\x${byte.charCodeAt(0).toString(16).padStart(2, '0')}`;

/** `{key=a value=v7}`, without defaults. `v7+900` is a value with 900 bytes of padding. */
export function text(value: unknown): string {
  if (value === HIGHEST) return String(MAX_INT64);
  if (Array.isArray(value)) return `[${value.map(text).join(' ')}]`;
  if (typeof value !== 'object' || value === null)
    return String(value)
      .replace(/_{9,}/, (padding) => `+${padding.length}`)
      .replaceAll(/[^ -~]/g, escaped);
  const fields = Object.entries(value).filter(
    ([name, one]) => name !== 'header' && !isDefault(one),
  );
  return `{${fields.map(([name, one]) => (one === true ? name : `${name}=${text(one)}`)).join(' ')}}`;
}

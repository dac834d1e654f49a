/** Messages as short text, for stories and traces. */
import { asSent, exactJson, parseExactly } from '../../support/values/index.ts';
import type { Body } from './workloads/workload.ts';

export const shortened = (text: string, most: number) =>
  text.length > most ? `${text.slice(0, most)}…` : text;

export const describeLine = (line: string) =>
  fieldsText((parseExactly(line) as { body: object }).body);

/** `key=1 value=3`: a body without its type and its ids. */
function fieldsText(body: object): string {
  const fields = Object.entries(body).flatMap(([name, value]) =>
    ['type', 'msg_id', 'in_reply_to'].includes(name)
      ? []
      : [`${name}=${shortened(exactJson(value), 60)}`],
  );
  return shortened(fields.join(' '), 120);
}

/** `write key=1 value=3` */
export function bodyText(body: Body): string {
  const type = typeof body.type === 'string' ? shortened(body.type, 40) : 'message';
  return `${type} ${fieldsText(asSent(body))}`.trimEnd();
}

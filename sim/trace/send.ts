/** The record of a sent message in a trace. */
import type { AnyMessage, Answer, Payload, Request, SendRecord } from '../engine/index.ts';
import { hashOf } from './digest.ts';
import type { TracedSend } from './format.ts';

/** A send without its payload, which the arrival event holds. */
export function sendOf({ from, to, payload, dropped }: SendRecord): TracedSend {
  const type = sendType(payload);
  const content = hashOf(payload) >>> 0;
  return dropped === null ? { from, to, type, content } : { from, to, type, content, dropped };
}

/** The type of the message or command, or the status of a response. */
function sendType(payload: Payload): string {
  if (payload === null) return '';
  if ('type' in payload) return (payload as AnyMessage).type;
  if ('command' in payload) return (payload as Request).command.type;
  const { response } = payload as Answer;
  return response.type === 'ok' ? 'ok' : response.code;
}

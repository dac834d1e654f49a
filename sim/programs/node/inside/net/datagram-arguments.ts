/** Validates the arguments of datagram sockets. */
import { coded, wrongPort, wrongType } from '../wrong-argument.ts';

export function expectRemotePort(port: unknown): void {
  if (Number.isInteger(Number(port)) && Number(port) > 0 && Number(port) < 65_536) return;
  const error = wrongPort('Port', port);
  throw Object.assign(error, { message: error.message.replace('>=', '>') });
}

export function expectBufferSize(size: number): void {
  if (size >>> 0 === size) return;
  throw coded('ERR_SOCKET_BAD_BUFFER_SIZE', 'Buffer size must be a positive integer', TypeError);
}

export function joined(message: unknown): Buffer {
  const parts = (Array.isArray(message) ? message : [message]).map((one: unknown) => {
    if (typeof one === 'string') return Buffer.from(one);
    if (ArrayBuffer.isView(one)) return Buffer.from(one.buffer, one.byteOffset, one.byteLength);
    const kinds = 'of type string or an instance of Buffer, TypedArray, or DataView';
    throw wrongType(Array.isArray(message) ? 'buffer list arguments' : 'buffer', kinds, message);
  });
  return Buffer.concat(parts);
}

export function slice(bytes: Buffer, given: readonly unknown[]): Buffer {
  const [offset = 0, length = 0] = given.map((one) => Number(one) >>> 0);
  if (offset + length <= bytes.length) return bytes.subarray(offset, offset + length);
  const message = `"${offset > bytes.length ? 'offset' : 'length'}" is outside of buffer bounds`;
  throw coded('ERR_BUFFER_OUT_OF_BOUNDS', message, RangeError);
}

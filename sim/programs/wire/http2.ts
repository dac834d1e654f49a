/** Decodes simulated HTTP/2. Responses come in any order, so each frame shows its stream. */
import { LONGEST_BODY, shortText, type Reader, type DecodedMessage } from './message.ts';
import { documentText } from './payload.ts';

const FRAME = /^\{"type":"(SETTINGS|HEADERS|DATA|TRAILERS|RST_STREAM|PING|PONG|GOAWAY)",/;
const FIELD = /\["(?::method|:path|:status|(grpc-status))","([^"]*)"\]/g;

export const readHttp2: Reader = (data, _up, most) => {
  if (!FRAME.test(data)) return null;
  return data.split('\n', most).flatMap((line): DecodedMessage[] => {
    const name = FRAME.exec(line)?.[1];
    if (name === undefined) return [];
    const id = /"id":(\d{1,10})/.exec(line)?.[1];
    const fields = [...line.matchAll(FIELD)].flatMap(([, label, value]) => [label ?? [], value]);
    const what = shortText(fields.flat().join(' '), 80);
    const stream = id === undefined ? '' : `(stream ${id})`;
    const isRoutine = what === '' && name !== 'RST_STREAM' && name !== 'GOAWAY';
    const words = `${what} ${stream}`.trim();
    if (name === 'DATA' && line.includes('"data":"')) {
      return [{ name, words, text: () => `DATA ${dataText(line)} ${stream}`, part: 'notice' }];
    }
    return [{ name, words, text: () => `${what || name} ${stream}`, part: 'notice', isRoutine }];
  });
};

function dataText(frame: string): string {
  try {
    return documentText(String((JSON.parse(frame) as { data: unknown }).data));
  } catch {
    // A program may write anything to a socket.
    return shortText(frame, LONGEST_BODY);
  }
}

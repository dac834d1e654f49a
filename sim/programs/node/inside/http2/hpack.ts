/** The header compression of HTTP/2 (RFC 7541). It reads every form, and writes only literals. */
import type { Field } from './frames.ts';

/** Appendix A. */
const STATIC = `:authority :method=GET :method=POST :path=/ :path=/index.html :scheme=http
  :scheme=https :status=200 :status=204 :status=206 :status=304 :status=400
  :status=404 :status=500 accept-charset accept-encoding=gzip,_deflate
  accept-language accept-ranges accept access-control-allow-origin age allow
  authorization cache-control content-disposition content-encoding
  content-language content-length content-location content-range content-type
  cookie date etag expect expires from host if-match if-modified-since
  if-none-match if-range if-unmodified-since last-modified link location
  max-forwards proxy-authenticate proxy-authorization range referer refresh
  retry-after server set-cookie strict-transport-security transfer-encoding
  user-agent vary via www-authenticate`
  .split(/\s+/)
  .map((entry): Field => [
    entry.split('=')[0] as string,
    entry.split('=')[1]?.replace('_', ' ') ?? '',
  ]);

/** Appendix B: the length of each byte's code, in base 36. The lengths determine the codes. */
const LENGTHS =
  'dnsssssssoussussssssssusssssssss6aacd68baa8b8666555666666678f6ca' +
  'd67777777777777777777777878djde6f56565666577666567655677777fbeds' +
  'kmkkmmmnmnnnnnonoomnonnnnlmnmnnomlkmmnnlnmmolmnnllmlnmnnkmmmnmmn' +
  'qqkjmnmpqqqrrqopjlqrrqrollqqsrrrkoklmllnmmppooqnqrqqrrrrrsrrrrrq';

/** By the code with a 1 before it, which tells codes of different lengths apart. */
const bytesByCode = new Map<number, string>();
for (let [length, code] = [1, 2]; length <= 30; length++, code *= 2) {
  for (let byte = 0; byte < 256; byte++) {
    if (parseInt(LENGTHS.charAt(byte), 36) === length)
      bytesByCode.set(code++, String.fromCharCode(byte));
  }
}

function fromHuffman(bytes: string): string {
  let [text, code] = ['', 1];
  for (let bit = 0; bit < 8 * bytes.length; bit++) {
    code = 2 * code + ((bytes.charCodeAt(bit >> 3) >> (7 - (bit & 7))) & 1);
    const found = bytesByCode.get(code);
    if (found !== undefined) [text, code] = [text + found, 1];
  }
  return text;
}

function literal(text: string): string {
  const length = [Math.min(text.length, 127)];
  for (let rest = text.length - 127; rest >= 0; rest = rest < 128 ? -1 : rest >> 7)
    length.push(rest < 128 ? rest : 128 + (rest % 128));
  return String.fromCharCode(...length) + text;
}

export const encodeFields = (fields: readonly Field[]): string =>
  fields
    .map(([name, value, hides]) => (hides ? '\x10' : '\0') + literal(name) + literal(value))
    .join('');

/** One direction of a connection. Its table grows with each block, so all must pass through it. */
export class FieldReader {
  private readonly table: Field[] = [];
  private capacity = 4096;

  /** `block` is latin1 text. Throws if it is malformed. */
  read(block: string): Field[] {
    let at = 0;
    const integer = (mask: number) => {
      let value = block.charCodeAt(at++) & mask;
      for (let [scale, goesOn] = [1, value === mask]; goesOn; scale *= 128) {
        const byte = block.charCodeAt(at++);
        [value, goesOn] = [value + (byte & 127) * scale, byte > 127];
      }
      return value;
    };
    const text = () => {
      const [isCoded, length] = [block.charCodeAt(at) > 127, integer(127)];
      const bytes = block.slice(at, (at += length));
      if (!(at <= block.length)) throw new Error('a header ends too early');
      return isCoded ? fromHuffman(bytes) : bytes;
    };
    const fields: Field[] = [];
    while (at < block.length) {
      const first = block.charCodeAt(at);
      if (first >= 128) fields.push(this.entry(integer(127)));
      else if (first >> 5 === 1) this.capacity = integer(31);
      else {
        const index = integer(first >= 64 ? 63 : 15);
        const field: Field = [index === 0 ? text() : this.entry(index)[0], text()];
        fields.push(first >> 4 === 1 ? [field[0], field[1], true] : field);
        if (first >= 64) this.table.unshift(field);
      }
      let size = 0;
      const fits = ([name, value]: Field) =>
        (size += name.length + value.length + 32) <= this.capacity;
      this.table.length = this.table.filter(fits).length;
    }
    return fields;
  }

  private entry(index: number): Field {
    const field = STATIC[index - 1] ?? this.table[index - STATIC.length - 1];
    if (field === undefined) throw new Error(`there is no header with the index ${index}`);
    return field;
  }
}

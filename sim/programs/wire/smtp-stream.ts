/** SMTP: one line for each mail. Other commands appear only if they fail, and logins never. */
import { cut, joined, shortText, type DecodedMessage } from './message.ts';

export const opensSmtp = (data: string): boolean => /^220[ -].*SMTP/.test(data);

const END = '\r\n.\r\n';

export class SmtpStream {
  /** The incomplete line or message of each direction. */
  private readonly unread = { up: '', down: '' };
  private recipients: string[] = [];
  /** The commands that have no reply yet, the oldest first. */
  private readonly pending: string[] = [];
  /** After 354 the client sends a message, and after 334 a secret. */
  private lastCode = '';

  read(data: string, up: boolean): readonly DecodedMessage[] {
    const side = up ? 'up' : 'down';
    this.unread[side] += data;
    const decoded: DecodedMessage[] = [];
    for (;;) {
      const isMessage = up && this.lastCode === '354';
      const separator = isMessage ? END : '\r\n';
      const end = this.unread[side].indexOf(separator);
      if (end < 0) return decoded;
      const text = this.unread[side].slice(0, end);
      this.unread[side] = this.unread[side].slice(end + separator.length);
      if (!up) decoded.push(...this.reply(text));
      else decoded.push(isMessage ? this.message(text) : this.command(text));
    }
  }

  private command(line: string): DecodedMessage {
    const isLogin = this.lastCode === '334' || /^AUTH\b/i.test(line);
    const text = isLogin ? 'AUTH' : shortText(line, 80);
    const name = text.split(' ', 1)[0]?.toUpperCase() ?? '';
    if (name === 'MAIL') this.recipients = [];
    this.pending.push(text);
    return { name, words: '', text: () => text, part: 'ask', isRoutine: true };
  }

  private message(raw: string): DecodedMessage {
    this.lastCode = '';
    this.pending.push('');
    const subject = subjectOf(raw);
    const text = joined(
      `mail to ${cut(this.recipients.join(', '), 80)}`,
      subject && `"${subject}"`,
    );
    const access = () => ({ places: ['mail'], keys: [], isWrite: true });
    return { name: 'Mail', words: '', text: () => text, part: 'ask', access };
  }

  private reply(line: string): DecodedMessage[] {
    // All lines of a reply but the last have a hyphen after the code.
    if (line[3] === '-') return [];
    const name = (this.lastCode = line.slice(0, 3));
    const [command, isError] = [this.pending.shift(), Number(name) >= 400];
    const recipient = /^RCPT TO: *<([^>]*)/i.exec(command ?? '')?.[1];
    if (recipient !== undefined && !isError) this.recipients.push(recipient);
    const text = () => (isError ? shortText(line, 80) : name);
    const part = command === undefined ? 'notice' : 'answer';
    return [{ name, words: '', text, part, isError, isRoutine: !isError }];
  }
}

/** With the encoded words of RFC 2047 decoded, if they are UTF-8. */
function subjectOf(raw: string): string {
  const [head = ''] = raw.split('\r\n\r\n', 1);
  const subject = /^subject: *(.*)/im.exec(head.replaceAll(/\r\n(?=[ \t])/g, ''))?.[1] ?? '';
  const bytes = subject.replaceAll(
    /=\?utf-8\?([bq])\?([^?]*)\?=(?:\s+(?==\?))?/gi,
    (_, encoding: string, text: string) =>
      encoding.toLowerCase() === 'b'
        ? Buffer.from(text, 'base64').toString('latin1')
        : text
            .replaceAll('_', ' ')
            .replaceAll(/=([\da-f]{2})/gi, (_all, hex: string) =>
              String.fromCharCode(parseInt(hex, 16)),
            ),
  );
  return shortText(bytes, 60);
}

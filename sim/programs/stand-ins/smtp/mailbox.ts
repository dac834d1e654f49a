/** The messages that the mail server has accepted. They survive a power cut. */
import { join } from 'node:path';
import PostalMime from 'postal-mime';
import { Journal } from '../durable.ts';

export interface Mail {
  /** The sender of the envelope (`MAIL FROM`). */
  readonly from: string;
  /** The accepted recipients of the envelope (`RCPT TO`), including Cc and Bcc. */
  readonly to: readonly string[];
  readonly subject: string;
  readonly text: string;
  readonly html: string;
  /** The headers as sent, by lower-case name. A repeated header has its first value. */
  readonly headers: Readonly<Record<string, string>>;
  readonly attachments: readonly { filename: string; type: string; size: number }[];
}

export async function parseMail(from: string, to: string[], raw: Buffer): Promise<Mail> {
  const { subject = '', text = '', html = '', headers, attachments } = await PostalMime.parse(raw);
  return {
    from,
    to,
    subject,
    // SMTP ends every message with a line break, whether the sender wrote one or not.
    text: text.replace(/\r?\n$/, ''),
    html: html.replace(/\r?\n$/, ''),
    headers: Object.fromEntries(headers.toReversed().map(({ key, value }) => [key, value])),
    attachments: attachments.map(({ filename, mimeType, content }) => ({
      filename: filename ?? '',
      type: mimeType,
      size: Buffer.byteLength(content),
    })),
  };
}

export class Mailbox {
  readonly messages: Mail[] = [];
  private readonly journal: Journal;

  constructor(directory: string) {
    this.journal = new Journal(join(directory, 'schism-smtp.log'), (record) => {
      this.messages.push(JSON.parse(record.toString()) as Mail);
    });
  }

  add(mail: Mail): void {
    this.journal.append(Buffer.from(JSON.stringify(mail)));
    this.journal.sync();
    this.messages.push(mail);
  }
}

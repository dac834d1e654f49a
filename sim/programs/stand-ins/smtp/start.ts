/** A mail server based on the package smtp-server. It stores every message and relays none. */
import { buffer } from 'node:stream/consumers';
import { SMTPServer, type SMTPServerOptions } from 'smtp-server';
import { portsOf, serveHttp } from '../ports.ts';
import { answerQuestions } from '../questions.ts';
import { unsupported } from '../unsupported.ts';
import { Mailbox, parseMail } from './mailbox.ts';
import type { SmtpSettings } from './options.ts';

/** MailDev has its web interface on the first port, MailHog and Mailpit on the second. */
const WEB_PORTS = [1080, 8025];
/** RFC 5321, 4.5.3.2.7. */
const IDLE_MS = 300_000;

const refusal = (responseCode: number, message: string): Error =>
  Object.assign(new Error(message), { responseCode });

export function start(settings: SmtpSettings): void {
  const mailbox = new Mailbox(settings.directory);
  answerQuestions({ messages: () => mailbox.messages });
  const ports = portsOf(settings);
  for (const { port, secure } of ports) {
    const server = new SMTPServer({ ...serverOptions(settings, mailbox), secure });
    // These are errors of single connections, which the network causes.
    server.on('error', () => {});
    server.listen(port);
  }
  const free = WEB_PORTS.filter((one) => !ports.some(({ port }) => port === one));
  serveHttp({ port: free, tls_port: null }, ({ url = '' }, response) => {
    if (/^\/(?:healthz|livez|readyz)?$/.test(url)) response.end();
    else response.writeHead(501).end(unsupported('the HTTP API of a mail catcher'));
  });
}

function serverOptions(settings: SmtpSettings, mailbox: Mailbox): SMTPServerOptions {
  const { user, password, reject, max_bytes, delay_ms } = settings;
  return {
    // The package's own certificate has expired. A simulated server without one is trusted.
    key: '',
    cert: '',
    logger: false,
    disableReverseLookup: true,
    socketTimeout: IDLE_MS,
    size: max_bytes,
    disabledCommands: settings.starttls ? [] : ['STARTTLS'],
    authMethods: ['PLAIN', 'LOGIN', 'CRAM-MD5', 'XOAUTH2'],
    authOptional: user === undefined,
    allowInsecureAuth: true,
    onAuth(auth, _session, done) {
      const knowsPassword = () =>
        auth.method === 'CRAM-MD5'
          ? auth.validatePassword(password ?? '')
          : (auth.password ?? auth.accessToken) === password;
      if (user === undefined || (auth.username === user && knowsPassword())) {
        done(null, { user: auth.username || 'anonymous' });
      } else done(refusal(535, 'Authentication credentials invalid'));
    },
    onRcptTo({ address }, _session, done) {
      const names = [address, address.slice(address.lastIndexOf('@'))];
      const isRejected = reject.some((one) =>
        names.some((name) => name.toLowerCase() === one.toLowerCase()),
      );
      done(isRejected ? refusal(550, 'Mailbox unavailable') : null);
    },
    onData(stream, { envelope: { mailFrom, rcptTo } }, done) {
      const from = mailFrom === false ? '' : mailFrom.address;
      const to = rcptTo.map(({ address }) => address);
      const accept = async (raw: Buffer) => {
        if (stream.sizeExceeded) return done(refusal(552, 'Message exceeds the maximum size'));
        // A disk error ends the process, and the client gets no confirmation.
        mailbox.add(await parseMail(from, to, raw));
        setTimeout(() => done(null, 'OK: queued'), delay_ms);
      };
      // A message whose connection ends before the final dot is dropped.
      void buffer(stream).then(accept, done);
    },
  };
}

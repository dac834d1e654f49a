// Sends mails through nodemailer in each way that a service may be configured.
import nodemailer from 'nodemailer';

const auth = { user: 'shop', pass: 'hunter2' };
const mail = { from: 'shop@example.com', to: 'ada@example.com', text: '.\nHello' };

async function send(subject, transport, changes) {
  const sending = nodemailer
    .createTransport({ host: 'mail', port: 1025, auth, ...transport })
    .sendMail({ ...mail, subject, ...changes });
  const result = await sending.then(
    ({ accepted, rejected }) => ({ accepted, rejected }),
    ({ code, responseCode }) => `${code} ${responseCode}`,
  );
  console.log(`${subject} = ${JSON.stringify(result)}`);
}

await send('plain', { ignoreTLS: true });
await send('starttls', { port: 587, requireTLS: true });
await send('tls', { port: 465, secure: true });
await send('login', { port: 25, authMethod: 'LOGIN' });
await send('cram-md5', { port: 2525, authMethod: 'CRAM-MD5' });
await send('pool', { pool: true });
await send('wrong password', { auth: { ...auth, pass: 'hunter3' } });
await send('no login', { auth: undefined });
await send('unknown', {}, { to: 'bob@Gone.example' });
await send('too large', {}, { text: 'x'.repeat(20_000) });
await send(
  'Grüße',
  {},
  {
    bcc: ['eve@example.com', 'bob@gone.example'],
    html: '<b>Hello</b>',
    attachments: [{ filename: 'a.pdf', content: Buffer.alloc(3000) }],
  },
);

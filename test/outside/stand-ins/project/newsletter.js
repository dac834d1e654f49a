// Sends ten mails, and retries each until the server confirms it.
import { setTimeout as sleep } from 'node:timers/promises';
import nodemailer from 'nodemailer';

const timeouts = { connectionTimeout: 1000, greetingTimeout: 1000, socketTimeout: 1000 };
const mailer = nodemailer.createTransport({ host: 'mail', port: 587, ...timeouts });

for (let issue = 0; issue < 10;) {
  const mail = { from: 'news@example.com', to: 'ada@example.com', text: 'x'.repeat(5000) };
  await mailer.sendMail({ ...mail, subject: String(issue) }).then(
    () => issue++,
    () => sleep(200),
  );
}
setInterval(() => {}, 60_000);

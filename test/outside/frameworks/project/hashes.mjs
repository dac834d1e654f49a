// Prints the same in plain Node and in a simulation.
import rust from '@node-rs/argon2';
import argon2 from 'argon2';
import bcrypt from 'bcrypt';
import bcryptjs from 'bcryptjs';

const salt = '$2b$04$x4sJ42YdKLV.9WYgxTcDBO';
const options = { salt: Buffer.from('sixteen bytes ok'), memoryCost: 2048, timeCost: 2 };
for (const password of ['', 'pässword', 'x'.repeat(100)]) {
  console.log(bcrypt.hashSync(password, salt), await bcryptjs.hash(password, salt));
  console.log(await argon2.hash(password, { ...options, type: argon2.argon2i }));
  console.log(await rust.hash(password, options));
}
console.log(await bcrypt.hash(Buffer.from([255, 254]), salt));
console.log(await bcrypt.hash(undefined, 4).catch((error) => error.message));
console.log(await new Promise((done) => bcrypt.compare('a', salt, (...all) => done(all))));
for (const hash of [(text) => bcrypt.hash(text, 4), argon2.hash, rust.hash]) {
  console.log((await hash('a')) === (await hash('a')));
}
const before = Date.now();
await bcrypt.hash('a', 11);
console.log(Date.now() - before > 50);

/** Keys, signatures and ciphers; OpenSSL itself verifies what is signed. */
import crypto, { createSign, generateKeyPairSync, subtle, verify } from 'node:crypto';
import type { Cases } from './case.ts';

const data = Buffer.from('sixteen letters.');
const hex = (bytes: ArrayBuffer) => Buffer.from(bytes).toString('hex');
const hash = 'SHA-256';

export const keys: Cases = {
  'generated keys sign what OpenSSL verifies'(say) {
    const pairs = ['P-256', 'P-384', 'secp256k1'].map((namedCurve) =>
      generateKeyPairSync('ec', { namedCurve }),
    );
    const rsa = generateKeyPairSync('rsa', { modulusLength: 1024 });
    for (const { privateKey, publicKey } of [...pairs, rsa]) {
      say(publicKey.asymmetricKeyDetails);
      for (const name of ['sha1', 'sha256', 'sha512']) {
        say(verify(name, data, publicKey, createSign(name).update(data).sign(privateKey)));
      }
    }
  },
  async 'crypto.subtle verifies with a key that was exported'(say) {
    for (const name of ['ECDSA', 'Ed25519']) {
      const how = { name, namedCurve: 'P-256', hash };
      const { privateKey, publicKey } = await subtle.generateKey(how, false, ['sign', 'verify']);
      const signature = await subtle.sign(how, privateKey, data);
      for (const format of ['raw', 'spki', 'jwk'] as 'raw'[]) {
        const key = await subtle.importKey(
          format,
          await subtle.exportKey(format, publicKey),
          how,
          true,
          ['verify'],
        );
        for (const text of [data, signature]) say(await subtle.verify(how, key, signature, text));
      }
    }
  },
  async 'crypto.subtle derives keys, signs and encrypts with them'(say) {
    for (const name of ['PBKDF2', 'HKDF']) {
      const base = await subtle.importKey('raw', data, name, false, ['deriveKey']);
      const from = { name, hash, salt: data, info: data, iterations: 3 };
      const signing = await subtle.deriveKey(from, base, { name: 'HMAC', hash }, false, ['sign']);
      say(hex(await subtle.sign('HMAC', signing, data)));
      for (const mode of ['GCM', 'CBC', 'CTR']) {
        const how = { name: `AES-${mode}`, length: 128, iv: data, counter: data };
        const key = await subtle.deriveKey(from, base, how, false, ['encrypt', 'decrypt']);
        const secret = await subtle.encrypt(how, key, data);
        say(hex(secret), hex(await subtle.decrypt(how, key, secret)));
      }
    }
  },
  'random paddings of RSA, and more kinds of keys'(say) {
    const { RSA_PKCS1_PSS_PADDING: padding } = crypto.constants;
    const { privateKey: key } = generateKeyPairSync('rsa', {
      modulusLength: 1025,
      publicExponent: 3,
    });
    const others = [
      generateKeyPairSync('ec', { namedCurve: 'P-521' }),
      generateKeyPairSync('ed448'),
    ];
    for (const how of [
      { key, padding },
      { key, padding, saltLength: 20 },
      ...others.map((one) => one.privateKey),
    ]) {
      const hash = how === others[1]?.privateKey ? null : 'sha256';
      say(verify(hash, data, how, crypto.sign(hash, data, how)));
    }
    say(
      key.asymmetricKeyDetails,
      String(crypto.privateDecrypt(key, crypto.publicEncrypt(key, data))),
    );
  },
  async 'crypto.subtle wraps keys'(say) {
    const key = await subtle.importKey('raw', Buffer.alloc(16), 'AES-KW', true, ['wrapKey']);
    say(Buffer.from(await subtle.wrapKey('raw', key, key, 'AES-KW')).toString('hex'));
    say(await subtle.digest('MD5', Buffer.alloc(1)).catch(({ name }: Error) => name));
  },
};

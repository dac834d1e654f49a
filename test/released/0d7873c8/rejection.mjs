// Nothing handles the rejection of `renew`.
async function renew() {
  await Promise.reject(new Error('the lease has expired'));
}

setTimeout(() => void renew(), 500);

/** Asks the service for a number. */
export default async () => (await fetch('http://app:3000/numbers', { method: 'POST' })).text();

import { ExponentialBackoff, handleAll, retry } from 'cockatiel';
import CircuitBreaker from 'opossum';
import { askAll } from '../work.js';
import { post } from './post.js';

const breaker = new CircuitBreaker(post, { errorThresholdPercentage: 10, resetTimeout: 300 });
breaker.on('failure', (error) => console.log(error.message));
breaker.on('close', () => console.log('the breaker closes'));
const policy = retry(handleAll, { maxAttempts: 2, backoff: new ExponentialBackoff() });
await askAll((n) => policy.execute(() => breaker.fire(n)));

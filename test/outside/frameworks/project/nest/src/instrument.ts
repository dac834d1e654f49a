import * as Sentry from '@sentry/node';

Sentry.init({ dsn: 'https://key@sentry.example.com/1', tracesSampleRate: 1 });
Sentry.captureException(new Error('a sample error'));

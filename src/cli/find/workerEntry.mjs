import { register } from 'tsx/esm/api';

// The search worker's entry point. It is plain JavaScript, because Node 20 does not pass the
// TypeScript loader on to worker threads.
register();
await import('./searchWorker.ts');

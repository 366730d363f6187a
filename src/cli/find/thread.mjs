import { register } from 'tsx/esm/api';

// Plain JavaScript, because Node 20 does not hand a process's loader of TypeScript on to its threads.
register();
await import('./explorer.ts');

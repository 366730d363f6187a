import { readdirSync } from 'node:fs';
import { Session } from 'node:inspector';
import { basename } from 'node:path';
import { pathToFileURL } from 'node:url';

/**
 * `node scripts/runBuilt.mjs WORKER SCENARIO`, two scripts of the build: runs the one in the other to its end, as a
 * browser would, and prints the scripts that were fetched for it and the hash of the trace. A process for each run:
 * what has been imported stays.
 */
const [worker, lesson] = process.argv.slice(2).map((file) => pathToFileURL(file));

let hear;
globalThis.addEventListener = (_type, listener) => {
  hear = listener;
};
// Its only timer fetches ahead.
globalThis.setTimeout = () => {};
const ask = (data) =>
  new Promise((resolve, reject) => {
    globalThis.postMessage = ({ error, answer, grown }) =>
      error ? reject(new Error(error)) : grown || resolve(answer);
    hear({ data });
  });

await import(worker);
const { default: scenario } = await import(lesson);
const { frame } = await ask({
  call: 'open',
  input: { scenario, seed: scenario.seed, actions: [] },
  opening: { at: 'end', isPatient: true, branch: 'A', others: {}, breaks: [] },
});
if (frame.failure) throw new Error(frame.failure.message);
await ask({ call: 'query', name: 'lesson', ask: {} });
if (scenario.figure !== null)
  for (const step of scenario.lesson.keys())
    await ask({ call: 'query', name: 'scene', ask: { step } });

const fetched = [];
const session = new Session();
session.connect();
session.on('Debugger.scriptParsed', ({ params: { url } }) => {
  if (url.includes('/assets/')) fetched.push(basename(url));
});
session.post('Debugger.enable');
session.disconnect();
const { hash } = await ask({ call: 'query', name: 'traceHash', ask: {} });
// A module that calls a stand-in while it is loaded throws here, and not first in some rare run.
for (const name of readdirSync(new URL('.', worker)))
  if (/^\w+\.\w+-.{8}\.js$/.test(name)) await import(new URL(name, worker));
process.stdout.write(JSON.stringify({ fetched, hash }));

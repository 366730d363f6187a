import { readdirSync, readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';

/**
 * What a visit has to fetch, compressed, against its budget. The build's manifest says what imports what; the worker
 * is built for itself and is followed through its code.
 */
const KB = 1024;
const BUDGETS = { home: 150, scenario: 400, component: 80 };
/** Budgets that are not met (docs/decisions/029). Each says so, and fails when it grows beyond this. */
const OVERDRAWN = {
  'a scenario of a cluster with Kubernetes': 590,
  'apiserver alone': 195,
  'controllers alone': 95,
};
const ASSETS = 'dist/assets/';

const manifest = JSON.parse(readFileSync('dist/.vite/manifest.json', 'utf8'));
const scripts = readdirSync(ASSETS).filter((name) => name.endsWith('.js'));
const components = readdirSync('src/components', { withFileTypes: true })
  .filter((entry) => entry.isDirectory())
  .map(({ name }) => name);

const ofPage = new Set(Object.values(manifest).map(({ file }) => file));

/** With everything that has to come along. */
function withImports(names, all = new Set()) {
  for (const name of names) {
    if (all.has(name)) continue;
    all.add(name);
    const code = readFileSync(ASSETS + name, 'utf8');
    withImports(
      [...code.matchAll(/(?:from|import)\s*["'`]\.\/([^"'`]+\.js)["'`]/g)].map(([, to]) => to),
      all,
    );
  }
  return all;
}

/** The script of a source file, or of a group in vite.config.ts. */
function scriptOf(name) {
  const found = Object.entries(manifest).find(
    ([source, { name: group }]) => source === name || (source.startsWith('_') && group === name),
  );
  if (found === undefined) throw new Error(`the manifest has no ${name}`);
  return found[1].file.replace('assets/', '');
}

/** Those of the worker have no manifest but are called after what they are. */
function called(stem) {
  return scripts.filter(
    (name) =>
      name.startsWith(`${stem}-`) &&
      name.length === stem.length + 12 &&
      !ofPage.has(`assets/${name}`),
  );
}

const page = withImports(['first', 'page'].map(scriptOf));
const home = withImports(
  ['src/app/gallery/Home.tsx', 'src/app/gallery/catalogue.ts'].map(scriptOf),
);
const stage = withImports([scriptOf('Stage'), ...called('worker')]);
const common = new Set([...page, ...stage]);
const everywhere = new Set([...page, ...withImports(called('worker'))]);

/** Its panels, cards and tools, also in groups that are called after it, and its part in the worker. */
const parts = new Map(
  components.map((component) => {
    const drawn = Object.entries(manifest)
      .filter(([source]) =>
        [`src/components/${component}/`, `_${component}`].some((start) => source.startsWith(start)),
      )
      .map(([, { file }]) => file.replace('assets/', ''))
      .filter((file) => file.endsWith('.js'));
    return [component, [...drawn, ...called(component)]];
  }),
);

/** With what they import, but for what everybody has, what another component is, and what several of them share. */
function ownOf(component) {
  const others = components.filter((other) => other !== component);
  const isOthers = (name) =>
    others.some((other) => parts.get(other).includes(name)) ||
    (!parts.get(component).includes(name) &&
      others.some((other) => withImports(parts.get(other)).has(name)));
  return [...withImports(parts.get(component))].filter(
    (name) => !common.has(name) && !isLibrary(name) && !isOthers(name),
  );
}

/** Fetched when somebody asks for what it does; counted apart, since no code of ours would be better for being smaller. */
function isLibrary(name) {
  return /^(?:library|elk)-/.test(name);
}

/**
 * What opening such a scenario fetches: its components in the worker, and what stands there at once. Where the lessons
 * are told as scenes that is a figure, and Explore comes after it. Cards, tools and other panels come when somebody
 * asks for them, and count for their component.
 */
const OPENS = {
  'a cluster of etcd': [
    ['etcd', 'client', 'network'],
    ['Stage', 'etcd'],
  ],
  'a cluster with Kubernetes': [
    components.filter((component) => component !== 'laboratory'),
    ['Lesson', 'src/components/scheduler/page/placement/PlacementFigure.tsx'], // the largest figure
  ],
  'a laboratory': [
    ['laboratory', 'network'],
    ['Lesson', 'laboratoryFigure'],
  ],
};
const largest = readdirSync('public/scenarios')
  .map((file) => scriptOf(`public/scenarios/${file}`))
  .sort((one, other) => sizeOf([other]) - sizeOf([one]))[0];

function sizeOf(names) {
  return [...names].reduce((sum, name) => sum + gzipSync(readFileSync(ASSETS + name)).length, 0);
}

function say(what, names, budget) {
  const size = sizeOf(new Set(names)) / KB;
  const bound = budget === undefined ? '' : `, of ${budget} KB`;
  const over = size > budget ? ': OVER BUDGET' : '';
  process.stdout.write(`${size.toFixed(1).padStart(7)} KB  ${what}${bound}${over}\n`);
  if (size > (OVERDRAWN[what] ?? budget)) process.exitCode = 1;
}

say('home', [...page, ...home], BUDGETS.home);
for (const [what, [its, shown]] of Object.entries(OPENS)) {
  const all = withImports([...everywhere, largest, ...its.flatMap(called), ...shown.map(scriptOf)]);
  say(
    `a scenario of ${what}`,
    [...all].filter((name) => !isLibrary(name)),
    BUDGETS.scenario,
  );
}
for (const component of components) say(`${component} alone`, ownOf(component), BUDGETS.component);
const starts = readdirSync(ASSETS).filter((name) => name.endsWith('.json'));
const [longest] = starts.sort((one, other) => sizeOf([other]) - sizeOf([one]));
say(`${longest}, the largest head start of a lesson (data)`, [longest]);
for (const name of scripts.filter(isLibrary)) say(`${name}, a library fetched on demand`, [name]);

/** Every file that the service worker stores, as it stores them. A host that compresses sends the same bytes. */
const PRECACHE = 8_000_000;
const { files } = JSON.parse(/^const BUILD=(.*);$/m.exec(readFileSync('dist/sw.js', 'utf8'))[1]);
let [stored, unpacked] = [0, 0];
for (const url of ['sw.js', ...files.map(({ url }) => (url === './' ? 'index.html' : url))]) {
  const bytes = readFileSync(`dist/${url}`);
  stored += (/\.(?:woff2|png)$/.test(url) ? bytes : gzipSync(bytes)).length;
  unpacked += bytes.length;
}
const megabytes = (bytes) => `${(bytes / 1e6).toFixed(2).padStart(7)} MB`;
const bound = `of ${PRECACHE / 1e6} MB${stored > PRECACHE ? ': OVER BUDGET' : ''}`;
process.stdout.write(
  `${megabytes(stored)}  offline, ${files.length} files: stored, and transferred with gzip, ${bound}\n` +
    `${megabytes(unpacked)}  offline: transferred by a host that does not compress\n`,
);
if (stored > PRECACHE) process.exitCode = 1;

import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { gzipSync } from 'node:zlib';

/**
 * What a visit has to fetch, compressed, against its budget. The build's manifest says what imports what; the worker
 * is built for itself and is followed through its code, and what it fetches on demand is found by running a lesson in it.
 */
const KB = 1024;
const BUDGETS = { home: 150, scenario: 400, component: 80 };
/** Budgets that are not met (docs/decisions/029). Each says so, and fails when it grows beyond this. */
const OVERDRAWN = {
  'a scenario of a cluster with Kubernetes': 470,
  'apiserver alone': 180,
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

/** What has been cut out of a component's part (rarePieces.ts) is still its own. */
function piecesOf(component) {
  return scripts.filter(
    (name) => name.startsWith(`${component}.`) && !name.includes('.inquiries-'),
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
    return [component, [...drawn, ...called(component), ...piecesOf(component)]];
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
 * asks for them, and count for their component. Last comes the lesson that makes the worker fetch most; the full run
 * tries them all.
 */
const OPENS = {
  'a cluster of etcd': [['etcd', 'client', 'network'], ['Stage', 'etcd'], 'revisions-watch'],
  'a cluster with Kubernetes': [
    components.filter((component) => component !== 'laboratory'),
    ['Lesson', 'src/components/scheduler/page/placement/PlacementFigure.tsx'], // the largest figure
    'rejected',
  ],
  'a laboratory': [['laboratory', 'network'], ['Stage', 'laboratoryPanel'], 'cap-side-by-side'],
};
const lessons = readdirSync('public/scenarios').map((file) => scriptOf(`public/scenarios/${file}`));
const [largest] = lessons.toSorted((one, other) => sizeOf([other]) - sizeOf([one]));

/** For each lesson that is tried, the scripts that the worker has once it has run it and made its scenes. */
async function runsOf(its, heaviest) {
  const runs = [];
  for (const lesson of lessons) {
    const { id, cluster } = (await import(pathToFileURL(ASSETS + lesson))).default;
    const isSuch =
      its.includes('apiserver') === (cluster.kube !== null) &&
      its.includes('laboratory') === (cluster.lab !== null);
    if (!(process.env.ORRERY_FULL === '1' ? isSuch : id === heaviest)) continue;
    const given = [...called('worker'), lesson].map((name) => ASSETS + name);
    const { fetched } = JSON.parse(
      execFileSync(process.execPath, ['scripts/runBuilt.mjs', ...given]),
    );
    runs.push(fetched.filter((name) => name !== lesson && !isLibrary(name)));
  }
  if (runs.length === 0) throw new Error(`there is no lesson ${heaviest}`);
  return runs;
}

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
for (const [what, [its, shown, heaviest]] of Object.entries(OPENS)) {
  const [most] = (await runsOf(its, heaviest)).sort((one, other) => sizeOf(other) - sizeOf(one));
  const all = withImports([
    ...everywhere,
    largest,
    ...its.flatMap(called),
    ...most,
    ...shown.map(scriptOf),
  ]);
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

/** The valibot schema of the scenario format. */

import * as v from 'valibot';
import { ACTIONS } from '../../actions/registry';
import { getLaneIds } from '../../sim/cluster/assembly/entityNames';
import { clusterSchema, kubernetesFields } from '../../sim/cluster/settings/schema';
import { etcdVersionSchema } from '../../sim/control-plane/etcd/schema';
import {
  bilingual,
  duration,
  integer,
  name,
  optionalName,
  positiveDuration,
  serializeDuration,
} from '../../sim/kube/config/valueSchemas';
import { CHART_NAMES, MAX_CHARTS } from '../../sim/kube/contract/chartNames';
import { expectationFields, hasComparison, MISSING_COMPARISON_FIX, path } from './comparisonSchema';
import { condition } from './conditionSchema';
import { dialSchema, experimentSchema } from './experimentSchema';
import { labSchema, taskSchema } from './labSchema';
import { PANELS } from './panels';
import { createRealItemSchema } from './realItemSchema';
import {
  branch,
  fact,
  figureName,
  flight,
  moment,
  momentRef,
  test,
  thing,
  waypoints,
  when,
} from './sceneSchema';
import { triesSchema } from './tries';

const variant = v.strictObject({
  if: v.optional(v.nullable(v.strictObject({ fact: name, above: v.number() })), null),
  text: bilingual,
});

const say = v.pipe(
  v.union(
    [v.pipe(v.array(variant), v.minLength(1)), bilingual],
    'write a string, {en: …, ko: …}, or a list of variants {if, text}',
  ),
  v.transform((value) => (Array.isArray(value) ? value : [{ if: null, text: value }])),
);

const questionFields = {
  question: bilingual,
  at: v.optional(v.string(), ''),
  because: v.optional(v.nullable(bilingual), null),
  reveal: v.optional(v.nullable(momentRef), null),
  /** In a lesson with scenes, the next step gives the explanation. */
  explain: v.optional(v.nullable(say), null),
  facts: v.optional(v.record(name, fact), {}),
};
const choiceOption = v.strictObject({
  text: bilingual,
  if: v.optional(v.nullable(test), null),
  because: v.optional(v.nullable(bilingual), null),
});

const optionList = <const S extends v.GenericSchema>(option: S) =>
  v.pipe(v.array(option), v.minLength(2, 'add at least two options'), v.maxLength(6));

const question = v.variant(
  'kind',
  [
    v.strictObject({
      kind: v.optional(v.literal('choice'), 'choice'),
      ...questionFields,
      options: optionList(
        v.union(
          [
            choiceOption,
            v.pipe(
              bilingual,
              v.transform((value) => ({ text: value, if: null, because: null })),
            ),
          ],
          'write a string, or {text, if, because}',
        ),
      ),
    }),
    v.strictObject({
      kind: v.literal('entity'),
      ...questionFields,
      answer: fact,
      among: v.optional(
        v.picklist(['member', 'node', 'pod', 'zone'], 'write member, node, pod or zone'),
        'member',
      ),
      others: v.optional(v.record(v.string(), bilingual), {}),
    }),
    v.strictObject({
      kind: v.literal('order'),
      ...questionFields,
      options: optionList(v.strictObject({ text: bilingual, moment: name })),
    }),
    v.strictObject({
      kind: v.literal('number'),
      ...questionFields,
      answer: fact,
      unit: v.optional(v.picklist(['ms', 's', ''], 'write ms or s'), ''),
      tolerance: v.optional(v.pipe(v.number(), v.minValue(0)), 0),
    }),
  ],
  'write kind: choice, entity, order or number',
);

const panelNames = PANELS.map(({ name }) => name);
const panels = v.pipe(
  v.array(v.picklist(panelNames, `write ${panelNames.join(' or ')}`)),
  v.minLength(1, 'add at least one panel'),
);

/** A part of a sentence, and when it becomes true. */
const clause = v.union(
  [
    v.pipe(
      v.string(),
      v.transform((text) => ({ say: [{ if: null, text: { en: text, ko: text } }], when: null })),
    ),
    v.pipe(
      v.strictObject({
        en: v.optional(v.string()),
        ko: v.optional(v.string()),
        when: v.optional(v.nullable(momentRef), null),
      }),
      v.check(({ en, ko }) => (en ?? ko) !== undefined, 'write en, ko or both'),
      v.transform(({ en, ko, when }) => ({
        say: [{ if: null, text: { en: en ?? ko ?? '', ko: ko ?? en ?? '' } }],
        when,
      })),
    ),
    v.strictObject({ say, when: v.optional(v.nullable(momentRef), null) }),
  ],
  'write a string, {en: …, ko: …, when: …} or {say: [variant, variant], when: …}',
);

const COMPONENTS = [
  'apiserver',
  'etcd',
  'scheduler',
  'controller-manager',
  'cloud-controller-manager',
  'node',
  'cluster',
] as const;

const gesture = v.strictObject({
  do: v.string(),
  things: v.optional(v.pipe(v.array(thing), v.maxLength(3, 'use at most three things')), []),
  button: v.exactOptional(bilingual),
  say: bilingual,
});

/** A step of the lesson; its narration is bound to facts of the run. */
const narratedStep = v.strictObject({
  id: v.exactOptional(name),
  stop: momentRef,
  clauses: v.pipe(v.array(clause), v.minLength(1, 'add a sentence'), v.maxLength(3)),
  show: v.optional(v.nullable(v.array(v.string())), null),
  shows: v.exactOptional(v.string()),
  fly: v.optional(v.array(flight), []),
  from: v.optional(v.nullable(momentRef), null),
  through: v.optional(waypoints, []),
  wait: v.optional(v.nullable(duration), null),
  lasts: v.optional(v.nullable(duration), null),
  answers: v.optional(v.boolean(), false),
  facts: v.optional(v.record(name, fact), {}),
  focus: v.optional(v.array(v.string()), []),
  notes: v.optional(bilingual),
  ask: v.optional(v.nullable(question), null),
  gesture: v.exactOptional(gesture),
  real: v.exactOptional(
    v.pipe(v.array(createRealItemSchema(momentRef)), v.maxLength(4, 'use at most four items')),
  ),
  component: v.exactOptional(v.picklist(COMPONENTS, `write one of ${COMPONENTS.join(', ')}`)),
});

const experimentStep = v.strictObject({
  id: narratedStep.entries.id,
  experiment: experimentSchema,
  notes: narratedStep.entries.notes,
  component: narratedStep.entries.component,
});

const lessonStep = v.union(
  [narratedStep, experimentStep],
  'write a step: {stop: …, clauses: […]} or {experiment: …}',
);

/** The `do` and the fields of each action. */
const ACTION_ENTRIES = ACTIONS.map(({ name, fields }) => ({ do: v.literal(name), ...fields }));

const UNKNOWN_ACTION_FIX = `write one of ${ACTIONS.map(({ name }) => name).join(', ')}`;

/** An action without timing, as stored in links. */
export const actionSchema = v.variant(
  'do',
  ACTION_ENTRIES.map((entries) => v.strictObject(entries)),
  UNKNOWN_ACTION_FIX,
);

const expectation = v.pipe(
  v.strictObject({
    at: v.optional(when, 'end'),
    branch,
    ...expectationFields,
  }),
  v.check((input) => hasComparison(input), MISSING_COMPARISON_FIX),
);

export const API_VERSION = 'orrery/v1';
/** A leap year. */
export const MAX_RUN_MICROS = 8_784 * 3_600_000_000;
export const MAX_TIMELINE_ENTRIES = 2_000;
/** The viewer's lane comes above the components' lanes. */
export const LANES = ['you', ...getLaneIds()];
const TOPICS = ['etcd', 'apiserver', 'scheduler', 'controllers', 'cloud', 'capstone'] as const;

/** Timeline entry schemas, one per action: its timing and its own fields. */
const timelineEntryVariants = ACTION_ENTRIES.map(({ do: actionName, ...fields }) =>
  v.strictObject({
    do: actionName,
    name: optionalName,
    at: v.optional(v.nullable(duration), null),
    when: v.optional(v.nullable(condition), null),
    plus: v.optional(duration, '0s'),
    ...fields,
  }),
);

/**
 * The faults that a find job may inject: stopping processes, cutting links, disturbing timers and
 * disks, kubectl commands, and control plane failures.
 */
export const FAULT_KINDS = ['crashes', 'cuts', 'timing', 'kubectl', 'control-plane'] as const;
/** Raft's rules that a find job may switch off. */
export const OPTIONAL_RAFT_RULES = [
  'ownTermCommit',
  'oneVotePerTerm',
  'persistBeforeAnswer',
] as const;
export const FIND_LIMITS = { budget: 10_000_000, actions: 20 } as const;

/** The find job fills in omitted fields and parses the goal. */
const searchButton = v.strictObject({
  label: bilingual,
  goal: v.pipe(v.string('write the goal of the search, such as two-leaders'), v.minLength(1)),
  here: v.optional(v.boolean(), false),
  budget: v.exactOptional(integer(1, FIND_LIMITS.budget)),
  until: v.exactOptional(v.pipe(positiveDuration, v.transform(serializeDuration))),
  seed: v.exactOptional(integer(0, 0xffff_ffff)),
  actions: v.exactOptional(integer(0, FIND_LIMITS.actions)),
  kinds: v.exactOptional(v.array(v.picklist(FAULT_KINDS))),
  settings: v.exactOptional(v.record(path, v.array(v.unknown()))),
  keepsSeed: v.exactOptional(v.boolean()),
  off: v.exactOptional(v.array(v.picklist(OPTIONAL_RAFT_RULES))),
});

const reference = v.strictObject({
  title: bilingual,
  url: v.pipe(
    v.string('write a URL'),
    v.regex(/^https:\/\/[^\s/]+\S*$/, 'write a URL that starts with https://'),
  ),
});

const lessonSummary = v.strictObject({
  takeaway: bilingual,
  picture: v.optional(v.string("write a step's id")),
  terms: v.optional(v.pipe(v.array(bilingual), v.maxLength(8, 'use at most eight terms'))),
  references: v.optional(v.pipe(v.array(reference), v.maxLength(3, 'use at most three'))),
  misconception: v.optional(v.strictObject({ claim: bilingual, correction: bilingual })),
  card: v.optional(bilingual),
  dial: v.optional(dialSchema),
  task: v.optional(taskSchema),
  challenge: v.optional(bilingual),
  because: v.optional(v.nullable(bilingual), null),
  actions: v.optional(
    v.pipe(
      v.array(
        v.strictObject({
          label: bilingual,
          at: v.optional(v.nullable(duration), null),
          after: v.optional(duration),
          rests: v.optional(v.boolean()),
          inPicture: v.optional(v.boolean()),
          because: v.optional(bilingual),
          expect: v.optional(v.pipe(v.array(expectation), v.minLength(1, 'add an expectation'))),
          moments: v.optional(v.record(name, moment)),
          facts: v.optional(v.record(name, fact)),
          actions: v.pipe(
            v.array(actionSchema),
            v.minLength(1, 'add at least one action'),
            v.maxLength(20),
          ),
        }),
      ),
      v.maxLength(4),
    ),
    [],
  ),
  find: v.optional(searchButton),
  facts: v.optional(v.record(name, fact), {}),
});

/** A preset branch: actions in addition to the timeline. */
const branchSpec = v.strictObject({
  label: bilingual,
  actions: v.pipe(
    v.array(
      v.variant(
        'do',
        ACTION_ENTRIES.map(({ do: actionName, ...fields }) =>
          v.strictObject({ do: actionName, at: duration, ...fields }),
        ),
        UNKNOWN_ACTION_FIX,
      ),
    ),
    v.minLength(1, 'add at least one action'),
    v.maxLength(200),
  ),
});

const timelineEntry = v.pipe(
  v.variant('do', timelineEntryVariants, UNKNOWN_ACTION_FIX),
  v.check(({ at, when }) => (at === null) !== (when === null), 'write either at or when'),
);

/** True for what `orrery serve` records, of which a saved session has many thousands. */
export function isHttpAction(action: { readonly do?: unknown }): boolean {
  return action.do === 'request' || action.do === 'hangup';
}

/** The whole document as authors write it. */
export const documentSchema = v.strictObject({
  apiVersion: v.literal(API_VERSION),
  kind: v.literal('Scenario', 'write kind: Scenario'),
  metadata: v.strictObject({
    name: v.pipe(
      v.string('write a name'),
      v.regex(/^[a-z][a-z0-9-]{0,62}$/, 'write a name of lowercase letters, digits and hyphens'),
    ),
    title: bilingual,
    summary: v.optional(bilingual),
    /** The teaser question shown before the lesson is opened. */
    question: v.optional(v.nullable(bilingual), null),
    topic: v.optional(v.picklist(TOPICS, `write one of ${TOPICS.join(', ')}`), 'etcd'),
    level: v.optional(v.picklist([1, 2, 3], 'write 1, 2 or 3'), 1),
    minutes: v.optional(integer(1, 60), 5),
    /** The shipped lesson that the tries link to. */
    relatedLesson: v.optional(
      v.pipe(
        v.string('write the name of a lesson'),
        v.regex(/^[a-z][a-z0-9-]{0,62}$/, 'write the name of a lesson, such as first-election'),
      ),
    ),
  }),
  seed: v.optional(integer(0, 4_294_967_295), 1),
  until: v.optional(
    v.pipe(positiveDuration, v.maxValue(MAX_RUN_MICROS, 'write at most 8784h (one year)')),
    '20s',
  ),
  rate: v.optional(v.pipe(v.number(), v.minValue(0.1), v.maxValue(100)), 1),
  cluster: v.optional(clusterSchema, {}),
  ...kubernetesFields,
  etcdVersion: v.optional(etcdVersionSchema),
  timeline: v.optional(
    v.pipe(
      v.array(timelineEntry),
      v.check(
        (entries) => entries.filter((entry) => !isHttpAction(entry)).length <= MAX_TIMELINE_ENTRIES,
        'use at most 2,000 timeline entries, not counting request and hangup',
      ),
    ),
    [],
  ),
  moments: v.optional(v.record(name, moment), {}),
  poster: v.optional(momentRef, '0s'),
  expect: v.optional(v.pipe(v.array(expectation), v.maxLength(200)), []),
  lesson: v.optional(v.pipe(v.array(lessonStep), v.maxLength(20, 'use at most 20 steps')), []),
  figure: v.optional(v.nullable(figureName), null),
  summary: v.optional(v.nullable(lessonSummary), null),
  tries: v.optional(triesSchema),
  /** A checked task. The consistency cluster is `cluster.lab`. */
  lab: v.optional(labSchema),
  panels: v.optional(panels),
  /** The default is the four that move most. */
  charts: v.optional(
    v.pipe(
      v.array(v.picklist(CHART_NAMES, `write one of ${CHART_NAMES.join(', ')}`)),
      v.minLength(1, 'add at least one chart'),
      v.maxLength(MAX_CHARTS, 'use at most four charts'),
    ),
  ),
  branches: v.optional(
    v.pipe(v.array(branchSpec), v.maxLength(3, 'use at most three branches')),
    [],
  ),
  /** The default is client, raft, log and net, or a consistency cluster's own lanes. */
  lanes: v.optional(
    v.array(
      v.union(
        [v.picklist(LANES), name],
        `write one of ${LANES.join(', ')}, or the name of a lane under cluster.lab`,
      ),
    ),
  ),
  focus: v.optional(v.nullable(v.string()), null),
});

export type RawDocument = v.InferOutput<typeof documentSchema>;

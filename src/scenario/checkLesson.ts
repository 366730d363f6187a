import { suggestion } from '../components/suggest';
import { figureOf } from './figures';
import { type Finding, finding, type Path } from './findings';
import type {
  Bilingual,
  FactSpec,
  LessonStep,
  MomentRef,
  Question,
  RunTest,
  Scenario,
  Variant,
} from './types';

/** Steps and poster lie within the run, and every number of a narration is a fact. */
export function checkLesson(scenario: Scenario): Finding[] {
  const { lesson, until } = scenario;
  const late = (ref: MomentRef) => 'at' in ref && ref.at > until;
  return [
    ...(late(scenario.poster)
      ? [finding(['poster'], 'this is after the end of the run', 'choose an earlier moment')]
      : []),
    ...(scenario.closing?.deeds ?? []).flatMap(({ at }, i) =>
      at !== null && at >= until
        ? finding(
            ['closing', 'deeds', i, 'at'],
            'the run is over by then',
            'choose an earlier time',
          )
        : [],
    ),
    ...(scenario.closing?.deeds ?? []).flatMap(({ inPicture, at, after, because }, i) =>
      inPicture && (at === null || after === undefined || because === undefined)
        ? finding(
            ['closing', 'deeds', i, 'inPicture'],
            'its scene has no beginning, end or sentence',
            'write at, after and because',
          )
        : [],
    ),
    ...lesson.flatMap((step, i): Finding[] => {
      const path = ['lesson', i];
      const found = late(step.stop)
        ? [
            finding(
              [...path, 'stop'],
              'this is after the end of the run',
              'choose an earlier moment, or let the run be longer with until',
            ),
          ]
        : [];
      return [
        ...found,
        ...checkLayers(scenario, i),
        ...checkVariants(step.say, step.facts, [...path, 'say']),
        ...(step.ask === null ? [] : checkQuestion(step.ask, step, [...path, 'ask'])),
      ];
    }),
  ];
}

/** A step shows what its own figure has. */
function checkLayers({ figure, lesson }: Scenario, i: number): Finding[] {
  const layers: readonly string[] | undefined = figureOf(figure ?? '')?.layers;
  const show = lesson[i]?.scene?.show ?? [];
  // What a step takes over from the one before was judged there.
  if (layers === undefined || show === lesson[i - 1]?.scene?.show) return [];
  return show.flatMap((layer, j) =>
    layers.includes(layer)
      ? []
      : [
          finding(
            ['lesson', i, 'show', j],
            `the figure ${figure} has no layer ${layer}`,
            `write ${layers.join(' or ')}`,
          ),
        ],
  );
}

/**
 * A question can be asked and answered: its words need only what is known when it is asked, its tests only
 * what the run will tell.
 */
function checkQuestion(ask: Question, step: LessonStep, path: Path): Finding[] {
  const known = { ...step.facts, ...ask.facts };
  return [
    ...checkText(ask.question, step.facts, [...path, 'question'], 'the question'),
    // A lesson with scenes explains with the next one.
    ...(ask.explain.length === 0 ? [] : checkVariants(ask.explain, known, [...path, 'explain'])),
    ...checkOptions(ask, step, path),
  ];
}

function checkOptions(ask: Question, step: LessonStep, path: Path): Finding[] {
  if (ask.kind === 'entity' || ask.kind === 'number') return [];
  const texts = ask.options.flatMap(({ text }, j) =>
    checkText(text, step.facts, [...path, 'options', j], `option ${j + 1}`),
  );
  if (ask.kind === 'order') return texts;
  const always = ask.options.findIndex((option) => option.if === null);
  const facts = { ...step.facts, ...ask.facts };
  return [
    ...texts,
    ...(always >= 0 && always !== ask.options.length - 1
      ? [
          finding(
            [...path, 'options', always],
            'the options after this one can never be right',
            'give it an "if", or put it last',
          ),
        ]
      : []),
    ...ask.options.flatMap(({ if: test, because }, j) => [
      ...(because === null
        ? []
        : checkText(because, facts, [...path, 'options', j, 'because'], `option ${j + 1}`)),
      ...(isBare(test)
        ? [
            finding(
              [...path, 'options', j, 'if'],
              'this test compares nothing, so it would always hold',
              'add equals, atLeast, atMost or contains',
            ),
          ]
        : []),
      ...factsOf(test)
        .filter((name) => !Object.hasOwn(facts, name))
        .map((name) =>
          finding(
            [...path, 'options', j, 'if'],
            `there is no fact ${name}`,
            suggestion(name, Object.keys(facts)) || 'add it under facts',
          ),
        ),
    ]),
  ];
}

function isBare(test: RunTest | null): boolean {
  if (test === null) return false;
  if ('all' in test) return test.all.some(isBare);
  return 'path' in test && !['equals', 'atLeast', 'atMost', 'contains'].some((one) => one in test);
}

function factsOf(test: RunTest | null): string[] {
  if (test === null) return [];
  if ('all' in test) return test.all.flatMap(factsOf);
  return 'fact' in test ? [test.fact] : [];
}

type Facts = Readonly<Record<string, FactSpec>>;

/** Every number of a narration is a fact, and one variant always fits. */
function checkVariants(variants: readonly Variant[], facts: Facts, path: Path): Finding[] {
  const found = variants.flatMap(({ text, if: given }, j) => [
    ...checkText(text, facts, path, `variant ${j + 1}`),
    ...(given === null || Object.hasOwn(facts, given.fact)
      ? []
      : [
          finding(
            [...path, j, 'if'],
            `there is no fact ${given.fact}`,
            suggestion(given.fact, Object.keys(facts)),
          ),
        ]),
  ]);
  const always = variants.findIndex((variant) => variant.if === null);
  if (always !== variants.length - 1)
    found.push(
      finding(
        path,
        always < 0 ? 'it may be that no variant fits' : 'some variants are never said',
        'make the last variant, and only that one, without "if"',
      ),
    );
  return found;
}

function checkText(text: Bilingual, facts: Facts, path: Path, what: string): Finding[] {
  // One text for both languages is told its faults once.
  const isOne = text.en === text.ko;
  const langs = isOne ? (['en'] as const) : (['en', 'ko'] as const);
  return langs.flatMap((lang) => [
    ...malformed(text[lang]).map((written) =>
      finding(
        path,
        `the ${isOne ? '' : `${lang} `}text of ${what} has ${written}, which is no fact`,
        'write {name} with lower-case letters and digits, or {name:을/를}',
      ),
    ),
    ...placeholders(text[lang])
      .filter((fact) => !Object.hasOwn(facts, fact))
      .map((fact) =>
        finding(
          path,
          `the ${isOne ? '' : `${lang} `}text of ${what} needs a fact {${fact}}`,
          suggestion(fact, Object.keys(facts)) || 'add it under facts',
        ),
      ),
  ]);
}

/** Names of the facts that a narration is bound to: `{wait}`, `{id:을/를}`. */
export function placeholders(text: string): string[] {
  return [...spoken(text).matchAll(BRACES)].flatMap(([, inner = '']) => {
    const name = FACT.exec(inner)?.[1];
    return name === undefined ? [] : [name];
  });
}

/** What stands in braces and is no fact, and braces without their partner. */
function malformed(text: string): string[] {
  const odd = [...spoken(text).matchAll(BRACES)].filter(([, inner = '']) => !FACT.test(inner));
  const rest = spoken(text).replaceAll(BRACES, '');
  return [...odd.map(([whole]) => whole), ...(/[{}]/.exec(rest) ?? [])];
}

const BRACES = /\{([^{}]*)\}/g;
/** As `ui/narration.ts` prints them: no hyphens; both forms of the particle, divided by a stroke. */
const FACT = /^([a-z][a-z0-9]*)(?::[가-힣]+\/[가-힣]+)?$/;

/** Without what is verbatim machine text. */
function spoken(text: string): string {
  return text.replaceAll(/`[^`]+`/g, '');
}

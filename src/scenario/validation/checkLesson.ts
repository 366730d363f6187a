import type { LocalizedText } from '../../i18n/text';
import { formatSuggestion } from '../../sim/base/text/suggest';
import { hasComparison } from '../format/comparisonSchema';
import { findFigure } from '../format/figures';
import { createFinding, type DocumentPath, type Finding } from '../format/findings';
import { SUMMARY_STEP_ID } from '../format/stepIds';
import type {
  FactSpec,
  LessonQuestion,
  LessonStep,
  MomentRef,
  RunTest,
  Scenario,
  TextVariant,
} from '../format/types';
import { isAttempt, type SummaryButton } from '../run/attempts';
import { checkGestures } from './checkGestures';
import { checkRealItems } from './checkRealItems';

/**
 * Checks that the steps and the poster are within the run, and that every placeholder in a
 * narration is a fact.
 */
export function checkLesson(scenario: Scenario): Finding[] {
  const { lesson, until } = scenario;
  const isAfterEnd = (ref: MomentRef) => 'at' in ref && ref.at > until;
  return [
    ...(isAfterEnd(scenario.poster)
      ? [createFinding(['poster'], 'this is after the end of the run', 'choose an earlier moment')]
      : []),
    ...checkStepIds(scenario),
    ...checkGestures(scenario),
    ...(scenario.summary?.actions ?? []).flatMap(({ at }, i) =>
      at !== null && at >= until
        ? createFinding(
            ['summary', 'actions', i, 'at'],
            'the run has already ended at that time',
            'choose an earlier time',
          )
        : [],
    ),
    ...(scenario.summary?.actions ?? []).flatMap(({ inPicture, at, after, because }, i) =>
      inPicture && (at === null || after === undefined || because === undefined)
        ? createFinding(
            ['summary', 'actions', i, 'inPicture'],
            '"inPicture" requires "at", "after" and "because"',
            'add the missing fields',
          )
        : [],
    ),
    ...(scenario.summary?.actions ?? []).flatMap((button, i) =>
      checkAttempt(scenario, button, ['summary', 'actions', i]),
    ),
    ...checkSummaryPicture(scenario),
    ...checkMisconception(scenario),
    ...checkRealItems(scenario),
    ...lesson.flatMap((step, i): Finding[] => {
      const path = ['lesson', i];
      // The sentence has the variants of this clause.
      const varying = Math.max(0, step.scene?.clauses.findIndex(({ say }) => say.length > 1) ?? 0);
      const findings = isAfterEnd(step.stop)
        ? [
            createFinding(
              [...path, 'stop'],
              'this is after the end of the run',
              'choose an earlier moment, or increase "until"',
            ),
          ]
        : [];
      return [
        ...findings,
        // Layers inherited from the previous step were checked there.
        ...(step.scene?.show === lesson[i - 1]?.scene?.show
          ? []
          : checkLayers(scenario, step.scene?.show ?? [], path)),
        ...(step.real ?? []).flatMap(({ title }, j) =>
          title ? checkText(title, step.facts, [...path, 'real', j, 'title'], 'the title') : [],
        ),
        ...checkVariants(step.say, step.facts, [...path, 'clauses', varying, 'say']),
        ...(step.ask === null ? [] : checkQuestion(step.ask, step, [...path, 'ask'])),
      ];
    }),
  ];
}

function checkAttempt(scenario: Scenario, button: SummaryButton, path: DocumentPath): Finding[] {
  const { at, after, because, expect, facts } = button;
  if (expect === undefined)
    return (['moments', 'facts'] as const).flatMap((key) =>
      button[key] === undefined || isAttempt(button)
        ? []
        : createFinding([...path, key], `"${key}" requires "expect"`, 'add an expectation'),
    );
  if (at === null || after === undefined || because === undefined)
    return [
      createFinding(
        [...path, 'expect'],
        '"expect" requires "at", "after" and "because"',
        'add the missing fields',
      ),
    ];
  const knownFacts = { ...scenario.summary?.facts, ...facts };
  return [
    ...[...expect, ...Object.values(facts ?? {})].flatMap(({ branch }) =>
      branch === undefined
        ? []
        : createFinding(path, 'an attempt is checked on its own branch', 'remove "branch"'),
    ),
    ...checkText(because, knownFacts, [...path, 'because'], 'the answer'),
  ];
}

function checkSummaryPicture({ lesson, summary }: Scenario): Finding[] {
  const ids = lesson.flatMap(({ id, experiment }) => (experiment ? [] : (id ?? [])));
  if (summary?.picture === undefined || ids.includes(summary.picture)) return [];
  return [
    createFinding(
      ['summary', 'picture'],
      `"${summary.picture}" is not the id of a step without an experiment`,
      ids.length > 0 ? `use one of ${ids.join(', ')}` : 'give a step this id',
    ),
  ];
}

function checkMisconception({ summary }: Scenario): Finding[] {
  return Object.entries(summary?.misconception ?? {}).flatMap(([key, text]) =>
    checkText(text, summary?.facts ?? {}, ['summary', 'misconception', key], `the ${key}`),
  );
}

/** Checks that a step or an attempt shows only layers that its figure has. */
function checkLayers({ figure }: Scenario, show: readonly string[], path: DocumentPath): Finding[] {
  const layers: readonly string[] | undefined = findFigure(figure ?? '')?.layers;
  if (layers === undefined) return [];
  return show.flatMap((layer, j) =>
    layers.includes(layer)
      ? []
      : [
          createFinding(
            [...path, 'show', j],
            `the figure ${figure} has no layer ${layer}`,
            `write ${layers.join(' or ')}`,
          ),
        ],
  );
}

/**
 * Checks that a question's text uses only facts known when it is asked, and its tests only facts
 * that the run provides.
 */
function checkQuestion(question: LessonQuestion, step: LessonStep, path: DocumentPath): Finding[] {
  const known = { ...step.facts, ...question.facts };
  return [
    ...checkText(question.question, step.facts, [...path, 'question'], 'the question'),
    // In a lesson with scenes, the next step gives the explanation.
    ...(question.explain.length === 0
      ? []
      : checkVariants(question.explain, known, [...path, 'explain'])),
    ...checkOptions(question, step, path),
  ];
}

function checkOptions(question: LessonQuestion, step: LessonStep, path: DocumentPath): Finding[] {
  if (question.kind === 'entity' || question.kind === 'number') return [];
  const texts = question.options.flatMap(({ text }, j) =>
    checkText(text, step.facts, [...path, 'options', j], `option ${j + 1}`),
  );
  if (question.kind === 'order') return texts;
  const unconditionalIndex = question.options.findIndex((option) => option.if === null);
  const facts = { ...step.facts, ...question.facts };
  return [
    ...texts,
    ...(unconditionalIndex >= 0 && unconditionalIndex !== question.options.length - 1
      ? [
          createFinding(
            [...path, 'options', unconditionalIndex],
            'the options after this one can never be right',
            'give it an "if", or put it last',
          ),
        ]
      : []),
    ...question.options.flatMap(({ if: test, because }, j) => [
      ...(because === null
        ? []
        : checkText(because, facts, [...path, 'options', j, 'because'], `option ${j + 1}`)),
      ...checkTest(test, facts, [...path, 'options', j, 'if']),
    ]),
  ];
}

export function checkTest(test: RunTest | null, facts: Facts, path: DocumentPath): Finding[] {
  return [
    ...(lacksComparison(test)
      ? [
          createFinding(
            path,
            'this test has no comparison, so it is always true',
            'add equals, atLeast, atMost or contains',
          ),
        ]
      : []),
    ...getTestedFacts(test)
      .filter((name) => !Object.hasOwn(facts, name))
      .map((name) =>
        createFinding(
          path,
          `there is no fact ${name}`,
          formatSuggestion(name, Object.keys(facts)) || 'add it under facts',
        ),
      ),
  ];
}

function lacksComparison(test: RunTest | null): boolean {
  if (test === null) return false;
  if ('all' in test) return test.all.some(lacksComparison);
  return 'path' in test && !hasComparison(test);
}

function getTestedFacts(test: RunTest | null): string[] {
  if (test === null) return [];
  if ('all' in test) return test.all.flatMap(getTestedFacts);
  return 'fact' in test ? [test.fact] : [];
}

type Facts = Readonly<Record<string, FactSpec>>;

/** Checks that every placeholder is a fact, and that some variant always applies. */
function checkVariants(
  variants: readonly TextVariant[],
  facts: Facts,
  path: DocumentPath,
): Finding[] {
  const findings = variants.flatMap(({ text, if: condition }, j) => [
    ...checkText(text, facts, path, `variant ${j + 1}`),
    ...(condition === null || Object.hasOwn(facts, condition.fact)
      ? []
      : [
          createFinding(
            [...path, j, 'if'],
            `there is no fact ${condition.fact}`,
            formatSuggestion(condition.fact, Object.keys(facts)),
          ),
        ]),
  ]);
  const unconditionalIndex = variants.findIndex((variant) => variant.if === null);
  if (unconditionalIndex !== variants.length - 1)
    findings.push(
      createFinding(
        path,
        unconditionalIndex < 0 ? 'there is no default variant' : 'some variants can never be shown',
        'give every variant except the last one an "if"',
      ),
    );
  return findings;
}

/** `facts` is null for a text that cannot have any. */
export function checkText(
  text: LocalizedText,
  facts: Facts | null,
  path: DocumentPath,
  label: string,
): Finding[] {
  // A text shared by both languages is reported once.
  const isSharedText = text.en === text.ko;
  const langs = isSharedText ? (['en'] as const) : (['en', 'ko'] as const);
  return langs.flatMap((lang) => [
    ...findMalformedPlaceholders(text[lang]).map((token) =>
      createFinding(
        path,
        `the ${isSharedText ? '' : `${lang} `}text of ${label} contains ${token}, which is not a valid placeholder`,
        'write {name} with lowercase letters and digits, or {name:을/를}',
      ),
    ),
    ...getPlaceholders(text[lang])
      .filter((fact) => !Object.hasOwn(facts ?? {}, fact))
      .map((fact) =>
        createFinding(
          path,
          `the ${isSharedText ? '' : `${lang} `}text of ${label} uses the undefined fact {${fact}}`,
          facts === null
            ? 'write the value itself, because this text has no facts'
            : formatSuggestion(fact, Object.keys(facts)) || 'add it under facts',
        ),
      ),
  ]);
}

/** Returns the fact names in a narration's placeholders: `{wait}`, `{id:을/를}`. */
export function getPlaceholders(text: string): string[] {
  return [...stripCodeSpans(text).matchAll(BRACES)].flatMap(([, inner = '']) => {
    const name = PLACEHOLDER.exec(inner)?.[1];
    return name === undefined ? [] : [name];
  });
}

/** Returns invalid placeholders and unmatched braces. */
function findMalformedPlaceholders(text: string): string[] {
  const invalid = [...stripCodeSpans(text).matchAll(BRACES)].filter(
    ([, inner = '']) => !PLACEHOLDER.test(inner),
  );
  const rest = stripCodeSpans(text).replaceAll(BRACES, '');
  return [...invalid.map(([match]) => match), ...(/[{}]/.exec(rest) ?? [])];
}

const BRACES = /\{([^{}]*)\}/g;
/**
 * The placeholder syntax of narrations: a name without hyphens, optionally followed by both forms
 * of a Korean particle, separated by a slash.
 */
const PLACEHOLDER = /^([a-z][a-z0-9]*)(?::[가-힣]+\/[가-힣]+)?$/;

function stripCodeSpans(text: string): string {
  return text.replaceAll(/`[^`]+`/g, '');
}

function checkStepIds({ lesson }: Scenario): Finding[] {
  return lesson.flatMap(({ id }, i) => {
    const path = ['lesson', i, 'id'];
    if (id === SUMMARY_STEP_ID)
      return createFinding(path, `"${id}" is the id of the lesson's summary`, 'choose another id');
    const first = lesson.findIndex((step) => step.id === id);
    return id === undefined || first === i
      ? []
      : createFinding(path, `step ${first + 1} already has the id "${id}"`, 'choose another id');
  });
}

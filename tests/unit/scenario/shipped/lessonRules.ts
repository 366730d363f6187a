/** The rules for the text of a shipped lesson. They need no run. */

import { GLOSSARY } from '../../../../src/i18n/glossary';
import { getKoreanReading, isParticle, pickParticle } from '../../../../src/i18n/korean';
import type { LocalizedText } from '../../../../src/i18n/text';
import { listStepSentences } from '../../../../src/scenario/format/stepTexts';
import type { LessonStep, RunTest, Scenario } from '../../../../src/scenario/format/types';
import { getPlaceholders } from '../../../../src/scenario/validation/checkLesson';

/** Words to avoid, each with what to write instead. */
const AVOIDED_WORDS: readonly (readonly [RegExp, string])[] = [
  [/\bdeeds?\b/i, 'action'],
  [/(?<!in )\bdoubts?\b/i, 'warning, or outcome unknown'],
  [/\bmend(s|ed|ing)?\b/i, 'fix, reconnect or reconcile'],
  [/\bexpeditions?\b/i, 'batch'],
  [/\b(stands?|stood)\b(?! (for|by)\b)/i, 'is, is set or appears'],
  [/\banew\b/i, 'again'],
  [/\bhear(s|d|ing)?\b/i, 'receive'],
  [/\brefus(e|es|ed|ing|al)\b/i, 'reject or deny'],
  [/\b(go|goes|going|went) on\b(?! (a|an|the|to|node|call)\b)/i, 'continue'],
  [/\bat once\b/i, 'immediately, or at the same time'],
  [/\bfor (ever|good)\b/i, 'forever or permanently'],
  [/\b(by lot|draws? lots)\b/i, 'at random'],
  [/\bstrict(ly)? reads?\b|\breads? strictly\b/i, 'linearizable read'],
  [/\bold answers?\b/i, 'stale read'],
  [/\b(the|a) cut\b/i, 'network partition'],
  [/\bstations?\b/i, 'stage'],
  [/\bsigns? of life\b/i, 'heartbeat'],
  [/\b(nobody|somebody|whoever)\b/i, 'the name of the component'],
  [/\banother store\b/i, 'the name of the product'],
  [/\b(time-outs?|back-offs?|centres?|colours?|behaviours?|neighbours?)\b/i, 'American spelling'],
  [/라벨/, '레이블'],
  [/승인 (제어|플러그인|컨트롤러)|(변형|검증) 승인/, '어드미션'],
  [/(?<![가-힣])존(?=[이은을에의과마으]|[^가-힣]|$)/, '영역'],
  [/점수 매기기/, '스코어링'],
  [/(원하는|요청한|목표) (상태|개수)|필요한 개수|(원하는|목표) (파드|레플리카) 수/, '의도한'],
  [
    /(목표|필요):?(\s|\\u00a0)\S+, 현재|\{(wants|desired)\}개[가만]? 필요/,
    '의도한, or 의도 on a label',
  ],
  [/(?<![\w/-])controller-manager(?= ?[가-힣])|쪽 매니저|컨트롤러 관리자/, '컨트롤러 매니저'],
  [/상태 (차트|기계)|스테이트 ?차트/, '상태도 (statechart) or 상태 머신 (state machine)'],
  [/[\d}](\s|\\u00a0)s ?[가-힣]/, '초'],
  [/[\d}] 대 (\d+|\{\w+\})점/, '점 after both scores'],
  [/쇼핑몰 서버/, '파드 or 앱'],
  [/서비스 어카운트/, '서비스어카운트'],
  [/리퀘스트|\brequest(?= ?[가-힣])/, '요청량'],
  [/워치|\bwatch(?=[가-힣])/, '감시'],
  [/\bcordon(?=[가-힣]| 상태)/, '통제(cordon)'],
  [/경로\(route\)|클라우드 경로/, '라우트'],
  [/상점/, '쇼핑몰'],
  [/kube-proxy (sends|forwards|routes)\b/, 'kube-proxy’s rules'],
  [/(?<![가-힣])자원/, '리소스'],
  [/지원 중단/, '사용 중단'],
  [/준비 게이트/, '준비성 게이트'],
  [/프로필/, '프로파일'],
  [/생존 신호/, '하트비트'],
  [/복사본/, '레플리카, 복제본 or 사본'],
  [/엄격(한|하게) 읽/, '선형화 가능한 읽기'],
  [/낡은|옛 값/, '오래된 값'],
  [/기다림/, '타임아웃 or 대기'],
  [/스냅숏/, '스냅샷'],
  [/예비 후보/, '사전 후보'],
  [/불변식/, '불변 조건'],
  [/거절/, '거부'],
  [/(쓰는|읽는) 쪽/, '클라이언트'],
  [/(?<![가-힣])사건/, '이벤트'],
  [/갈래/, '분기'],
  [/(?<![가-힣])세요/, '세어요 or 집계해요'],
  [/[가-힣]니다(?<!아니다)(?![가-힣])/, '해요체'],
];

/** Text in backticks is a machine's, and stays verbatim. */
export function findAvoidedWords(text: string): string[] {
  const prose = text.replaceAll(/`[^`]+`/g, '`');
  return AVOIDED_WORDS.flatMap(([pattern, replacement]) => {
    const word = pattern.exec(prose)?.[0];
    return word === undefined ? [] : `write ${replacement} instead of "${word}"`;
  });
}

const PAIRS = [
  '이/가',
  '을/를',
  '은/는',
  '과/와',
  '으로/로',
  '이에요/예요',
  '이나/나',
  '이라/라',
] as const;
const PARTICLE = `(${PAIRS.join('|').replaceAll('/', '|')})(?:[는도서써고면]?)(?![가-힣])`;

/** Finds particles that do not fit the digit before them, and fixed ones after a placeholder. */
export function findParticleErrors(korean: string): string[] {
  const afterDigits = [...korean.matchAll(new RegExp(`(\\d)[\`”’]?${PARTICLE}`, 'g'))].flatMap(
    ([match, digit = '', particle = '']) => {
      const pair = PAIRS.find((forms) => forms.split('/').includes(particle)) ?? PAIRS[0];
      const fitting = pickParticle(getKoreanReading(digit), pair);
      return fitting === particle ? [] : `write ${fitting} in "${match}"`;
    },
  );
  const afterPlaceholders = [...korean.matchAll(new RegExp(`\\{\\w+\\}${PARTICLE}`, 'g'))].map(
    ([match]) => `write both forms, as in {name:이/가}, instead of "${match}"`,
  );
  const unknownPairs = [...korean.matchAll(/\{[a-z][a-z0-9]*:([^}]*)\}/g)].flatMap(
    ([match, pair = '']) => (isParticle(pair) ? [] : `"${match}" has no known pair of particles`),
  );
  return [...afterDigits, ...afterPlaceholders, ...unknownPairs];
}

/**
 * Finds hard-coded numbers in a text: those that are not a fact, code, or part of a name such as e1
 * or x=1. Korean writes digits before a counter where English spells the number out.
 */
export function findLiteralNumbers(text: string): string[] {
  const narration = text.replaceAll(
    /\{[^}]*\}|`[^`]*`|\d+(개|대|번|초|분|시간|년|명|배|곳|표|단계|가지)/g,
    '',
  );
  return narration.match(/(?<![\w=-])\d[\d.]*/g) ?? [];
}

/** Collects every text that a step can show, including variants. */
function collectStepTexts(step: LessonStep): LocalizedText[] {
  const { ask, real = [] } = step;
  const options = ask !== null && 'options' in ask ? ask.options : [];
  return [
    ...listStepSentences(step),
    ...(ask === null ? [] : [ask.question, ...ask.explain.map(({ text }) => text)]),
    ...(ask?.because == null ? [] : [ask.because]),
    ...options.map(({ text }) => text),
    ...options.flatMap((option) => ('because' in option && option.because) || []),
    ...real.flatMap(({ title }) => title ?? []),
  ];
}

/** Collects the texts around the steps, except terms and the titles of references. */
function collectOtherTexts({ title, description, question, summary, lesson }: Scenario) {
  return [
    title,
    description,
    question,
    ...lesson.flatMap(({ notes, ask, experiment }) => [
      notes,
      ...collectTexts([experiment?.controls, experiment?.outcomes.map(({ short }) => short)]),
      ...Object.values(ask?.kind === 'entity' ? ask.others : {}),
    ]),
    summary?.takeaway,
    summary?.card,
    ...collectTexts(summary?.task?.document),
    summary?.find?.label,
    ...Object.values(summary?.misconception ?? {}),
  ].flatMap((text) => text ?? []);
}

function collectTexts(value: unknown): LocalizedText[] {
  if (typeof value !== 'object' || value === null) return [];
  return 'ko' in value ? [value as LocalizedText] : Object.values(value).flatMap(collectTexts);
}

function checkStepText({ en, ko }: LocalizedText): string[] {
  const differ = (list: (text: string) => string[]) =>
    list(en).sort().join() !== list(ko).sort().join();
  const rules: readonly (readonly [boolean, string])[] = [
    [en.split(/\s+/).length > 60, 'use at most 60 words'],
    [ko.split('\n\n').some(({ length }) => length > 160), 'use at most 160 characters of Korean'],
    // A term that Korean uses in English needs no translation.
    [!/[가-힣]/.test(ko) && !GLOSSARY.some(({ name }) => name.ko === ko), 'add Korean'],
    [differ((text) => [...new Set(getPlaceholders(text))]), 'use the same facts in both languages'],
    [differ((text) => text.match(/`[^`]+`/g) ?? []), 'use the same code spans in both languages'],
    [/\{[a-z0-9]+:/.test(en), 'remove the particle from the English text'],
    [`${en}${ko}`.includes('!') || /\b(simply|just)\b/i.test(en), 'remove "!", "simply", "just"'],
  ];
  return rules.flatMap(([isBroken, fix]) => (isBroken ? `${fix}: ${en}` : []));
}

function collectFactNames(condition: RunTest | null): string[] {
  if (condition === null) return [];
  if ('all' in condition) return condition.all.flatMap(collectFactNames);
  return 'fact' in condition ? [condition.fact] : [];
}

function findUnusedFacts(step: LessonStep): string[] {
  const used = new Set([
    ...collectStepTexts(step).flatMap(({ en }) => getPlaceholders(en)),
    // A message filter or a command may use a name that only the run knows.
    ...[...(step.scene?.fly ?? []), ...(step.real ?? [])]
      .flatMap((item) => Object.values(item).flat())
      .flatMap((value) => (typeof value === 'string' ? getPlaceholders(value) : [])),
    ...[...step.say, ...(step.ask?.explain ?? [])].flatMap((variant) => variant.if?.fact ?? []),
    ...(step.ask?.kind === 'choice' ? step.ask.options : []).flatMap((option) =>
      collectFactNames(option.if),
    ),
  ]);
  return Object.keys({ ...step.facts, ...step.ask?.facts })
    .filter((name) => !used.has(name))
    .map((name) => `step ${step.id} does not use its fact ${name}`);
}

/** Checks length, both languages, tone and particles. */
export function findTextProblems(scenario: Scenario): string[] {
  const { lesson, title, description } = scenario;
  const stepTexts = lesson.flatMap(collectStepTexts);
  return [
    ...(lesson.length < 5 || lesson.length > 9 ? ['use five to nine steps'] : []),
    ...stepTexts.flatMap(checkStepText),
    ...[title, description].flatMap(({ en, ko }) =>
      /!|\b(simply|just)\b/i.test(en + ko) ? `remove "!", "simply", "just": ${en}` : [],
    ),
    ...lesson.flatMap(findUnusedFacts),
    ...[...stepTexts, ...collectOtherTexts(scenario)].flatMap(({ ko }) =>
      findParticleErrors(ko).map((problem) => `${problem}: ${ko}`),
    ),
  ];
}

/** Checks that a lesson uses the official words, and has what carries over to a real cluster. */
export function findCourseProblems(scenario: Scenario): string[] {
  const { lesson, summary } = scenario;
  const { terms = [], references = [], actions = [] } = summary ?? {};
  const stepTexts = lesson.flatMap(collectStepTexts);
  const narration = lesson.flatMap(listStepSentences);
  const rules: readonly (readonly [boolean, string])[] = [
    [terms.length === 0, 'add summary.terms'],
    [terms.length > 0 && !terms.some(({ ko }) => /[가-힣]/.test(ko)), 'add Korean terms'],
    [references.length === 0, 'add summary.references'],
    [!lesson.some(({ real }) => real?.length), 'add "real" to at least one step'],
    [
      summary?.card !== undefined && summary.misconception !== undefined,
      'remove summary.card: the misconception takes its place',
    ],
    [summary?.task === undefined, 'add summary.task'],
    [actions.length > 0, 'remove summary.actions: the task takes their place'],
  ];
  return [
    ...rules.flatMap(([isBroken, fix]) => (isBroken ? fix : [])),
    ...terms.flatMap((term) =>
      (['en', 'ko'] as const).flatMap((lang) =>
        narration.some((text) => text[lang].toLowerCase().includes(term[lang].toLowerCase()))
          ? []
          : `no step says the term "${term[lang]}" (${lang})`,
      ),
    ),
    ...[...stepTexts, ...collectOtherTexts(scenario)]
      .flatMap(({ en, ko }) => [en, ko])
      .flatMap((text) => findAvoidedWords(text).map((problem) => `${problem}: ${text}`)),
  ];
}

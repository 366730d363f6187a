import { type FormEvent, type ReactNode, useEffect, useId, useState } from 'react';
import { obstacleToActing } from '../../../store/acting';
import { NotKept, useKeptText } from '../../../ui/keptText';
import { later } from '../../../ui/later';
import { useOrrery, useOrreryState } from '../../../ui/orrery';
import { pluginsAt, tuned } from '../profileConfig';
import {
  EXPRESSION,
  expressionOf,
  STRATEGIES,
  schedulerNameOf,
  strategyOf,
  type WrittenProfile,
} from '../schedulerConfig';
import { HEAVIEST, LONGEST_EXPRESSION } from '../scoringLimits';
import type { Mistake } from '../sim/cel';
import './scoringForm.css';

/** They hold in any cluster: a label that is missing is no error in them. */
export const EXAMPLES = {
  subnet: `pods.exists(p,
  p.labels.?app.orValue('') == 'db' &&
  nodes[p.nodeName].labels.?subnet
    .orValue(p.nodeName) ==
  node.labels.?subnet
    .orValue(node.name)
) ? 100 : 0`,
  fewest: 'max(0, 100 - 10 * size(node.pods))',
  fullest: 'min(100, 100 * node.requested.cpu / max(1, node.allocatable.cpu))',
};

const RULES = 'orrery.rule ';

interface FormProps {
  readonly target: string;
  readonly profile: WrittenProfile;
  /** Draws what would come of the profile as it is typed; null = it has a mistake. */
  readonly preview?: (draft: WrittenProfile | null) => ReactNode;
}

/** How a profile scores, and the verb `reconfigure` with what one has changed of that. */
export function ScoringForm({ target, profile, preview }: FormProps) {
  const words = scoringTexts[useOrreryState(({ view }) => view.lang)];
  const obstacle = useOrreryState(obstacleToActing);
  const { session } = useOrrery();
  const { type = 'LeastAllocated', requestedToCapacityRatio: shape } = strategyOf(profile);
  const written = expressionOf(profile) ?? '';
  const [typed, setTyped] = useState<Readonly<Record<string, string>>>({});
  const [strategy, setStrategy] = useState(type);
  const scenario = useOrreryState(({ run }) => run?.input.scenario.id);
  // What is typed outlasts the form: a look at another tab, or a reload, loses no rule.
  const key = `${RULES}${scenario} ${schedulerNameOf(profile)} ${written}`;
  const [expression, setExpression] = useKeptText('sessionStorage', key, written);
  const verdict = useVerdict(expression);

  const weights = new Map(pluginsAt(profile, 'score').map(({ name, weight }) => [name, weight]));
  // It scores only behind a feature gate that is not modelled.
  weights.delete('VolumeBinding');
  if (expression !== '') weights.set(EXPRESSION, weights.get(EXPRESSION) ?? 1);
  const weighed = [...weights]
    .map(([name, weight]) => [name, Number(typed[name] ?? weight)] as const)
    .filter(([name, weight]) => weight !== weights.get(name));
  const changes = {
    ...(weighed.length > 0 && { weights: Object.fromEntries(weighed) }),
    ...(strategy !== type && { strategy }),
    // An expression that is taken away gives no node anything.
    ...(expression !== written && { expression: expression || '0' }),
  };

  const isSound =
    verdict === 'sound' &&
    weighed.every(([, weight]) => Number.isInteger(weight) && weight >= 1 && weight <= HEAVIEST);

  function onSubmit(event: FormEvent): void {
    event.preventDefault();
    void session.act([
      { do: 'reconfigure', target, profile: schedulerNameOf(profile), ...changes },
    ]);
  }

  return (
    <>
      <form className="scoring-form" onSubmit={onSubmit} data-form="scoring">
        <ExpressionField source={expression} verdict={verdict} onChange={setExpression} />
        <NotKept prefix={RULES} file="rules.txt" />
        {[...weights].map(([name, weight]) => (
          <label key={name}>
            <span lang="en">{name}</span>×
            <input
              type="number"
              className="mono"
              required
              min={1}
              max={HEAVIEST}
              value={typed[name] ?? weight}
              onChange={(event) => setTyped({ ...typed, [name]: event.target.value })}
            />
          </label>
        ))}
        <label>
          <span>{words.strategy}</span>
          {/* It has no other options. */}
          <select
            value={strategy}
            onChange={(event) => setStrategy(event.target.value as typeof type)}
          >
            {STRATEGIES.filter((one) => one !== 'RequestedToCapacityRatio' || shape).map((one) => (
              <option key={one}>{one}</option>
            ))}
          </select>
        </label>
        <button
          type="submit"
          className="btn"
          disabled={obstacle !== 'none' || verdict !== 'sound' || Object.keys(changes).length === 0}
        >
          {words.restart}
        </button>
        <p className="look">{obstacle === 'none' ? words.effect : words.over}</p>
      </form>
      {preview?.(isSound ? tuned(profile, changes) : null)}
    </>
  );
}

type Verdict = Mistake | 'sound' | 'awaited' | 'unfetched';

const fetchCel = later(() => import('../sim/cel'));

/** The library comes with the form; where that has failed, each letter asks again. */
function useVerdict(source: string): Verdict {
  const [library, setLibrary] = useState<typeof import('../sim/cel') | 'awaited' | 'unfetched'>(
    'awaited',
  );
  useEffect(() => {
    fetchCel().then(setLibrary, () => source !== '' && setLibrary('unfetched'));
  }, [source]);
  if (source === '') return 'sound';
  const made = typeof library === 'string' ? library : library.compile(source);
  return typeof made === 'function' ? 'sound' : made;
}

function ExpressionField(props: {
  source: string;
  verdict: Verdict;
  onChange: (source: string) => void;
}) {
  const { source, verdict, onChange } = props;
  const words = scoringTexts[useOrreryState(({ view }) => view.lang)];
  const id = useId();
  const mistake = typeof verdict === 'string' ? null : verdict;
  return (
    <>
      <div className="own">
        <label htmlFor={id}>{words.own}</label>
        <select aria-label={words.pick} value="" onChange={(event) => onChange(event.target.value)}>
          <option value="">{words.pick}</option>
          {(['subnet', 'fewest', 'fullest'] as const).map((name) => (
            <option key={name} value={EXAMPLES[name]}>
              {words[name]}
            </option>
          ))}
        </select>
      </div>
      <textarea
        id={id}
        className="mono"
        rows={Math.max(3, source.split('\n').length)}
        value={source}
        maxLength={LONGEST_EXPRESSION}
        autoCapitalize="off"
        spellCheck={false}
        aria-invalid={mistake !== null}
        aria-describedby={`${id}-said`}
        onChange={(event) => onChange(event.target.value)}
      />
      <p id={`${id}-said`} className={mistake === null ? 'look' : 'wrong'} aria-live="polite">
        {mistake === null ? (
          words[verdict === 'unfetched' ? 'unfetched' : 'sees']
        ) : (
          <span lang="en">
            {mistake.message}
            <code>
              {source.slice(0, mistake.start).split('\n').at(-1)}
              <mark>{source.slice(mistake.start, mistake.end) || ' '}</mark>
              {source.slice(mistake.end).split('\n')[0]}
            </code>
          </span>
        )}
      </p>
    </>
  );
}

export const scoringTexts = {
  en: {
    strategy: 'Strategy of Fit',
    own: 'Your own score (CEL)',
    pick: 'Examples',
    subnet: 'same subnet as its database',
    fewest: 'fewest pods',
    fullest: 'most cpu requested',
    sees: 'Gives each node 0 to 100. Sees pod, node, pods and nodes.',
    unfetched: 'The code that reads CEL could not be fetched.',
    restart: 'Restart with these',
    effect: 'Pods that have a node stay where they are.',
    over: 'The run ends here. Go back, then act.',
  },
  ko: {
    strategy: 'Fit의 전략',
    own: '직접 쓰는 점수(CEL)',
    pick: '예시',
    subnet: '데이터베이스와 같은 서브넷',
    fewest: '파드가 가장 적은 노드',
    fullest: 'cpu 요청이 가장 많은 노드',
    sees: '노드마다 0~100점을 줘요. pod, node, pods, nodes를 볼 수 있어요.',
    unfetched: 'CEL을 읽는 코드를 가져오지 못했어요.',
    restart: '이 설정으로 재시작',
    effect: '이미 노드가 있는 파드는 그대로 있어요.',
    over: '실행이 여기서 끝나요. 뒤로 간 다음에 해 보세요.',
  },
};

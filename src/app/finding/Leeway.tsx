import type { ReactNode } from 'react';
import { RULE_WORDS } from '../../i18n/ruleWords';
import { KINDS, RULES } from '../../scenario/schema';
import { ruleOffWords, settingName } from '../../search/finds';
import { mischiefIn } from '../../search/mischief';
import type { Search } from '../../search/question';
import { printNumber } from '../../ui/narration';
import { useOrreryState } from '../../ui/orrery';
import { texts } from './findTexts';
import { CODE } from './GoalSentence';
import type { Understood, Wish } from './wish';

interface Props {
  readonly wish: Wish;
  readonly understood: Understood;
  readonly isHere: boolean;
  readonly onChange: (change: Partial<Wish>) => void;
}

/** "What may vary", folded under the sentence; folded, it says the most of it in one line. */
export function Leeway({ wish, understood, isHere, onChange }: Props) {
  const lang = useOrreryState(({ view }) => view.lang);
  const done = useOrreryState(({ run }) => run?.input.actions.length ?? null);
  const words = texts[lang];
  const { usual, ask } = understood;
  const { deeds = 0, budget = 0, off = [] } = { ...usual, ...('goal' in ask && ask) };
  const where = isHere ? words.here : words.plain;
  return (
    <details className="find-leeway">
      <summary>
        {words.vary}{' '}
        <span>{usual === null ? where : words.summary(where, deeds, printNumber(budget))}</span>
        {off.map((rule) => (
          <span key={rule} className="find-off">
            {ruleOffWords(rule, lang)}
          </span>
        ))}
      </summary>
      {done !== null && (
        <Row name={words.where}>
          {[true, false].map((here) => (
            <label key={String(here)}>
              <input
                type="radio"
                name="find-where"
                checked={here === isHere}
                onChange={() => onChange({ here })}
              />
              {here ? words.here : words.plain}
              {here && done > 0 && `, ${words.withDone(done)}`}
            </label>
          ))}
        </Row>
      )}
      {usual !== null && (
        <Choices wish={wish} usual={usual} settings={understood.settings} onChange={onChange} />
      )}
    </details>
  );
}

function Choices(
  props: Pick<Props, 'wish' | 'onChange'> & Pick<Understood, 'settings'> & { usual: Search },
) {
  const { wish, usual, settings, onChange } = props;
  const lang = useOrreryState(({ view }) => view.lang);
  const words = texts[lang];
  const { cluster } = usual.scenario;
  const kinds = wish.kinds ?? usual.kinds;
  const number = (name: keyof Wish['numbers'], label: string) => (
    <label>
      {label}
      <input
        {...CODE}
        inputMode={name === 'until' ? 'text' : 'numeric'}
        size={{ budget: 8, until: 5, deeds: 3, seed: 3 }[name]}
        placeholder={String(usual[name])}
        value={wish.numbers[name] ?? usual[name]}
        onChange={({ target }) => onChange({ numbers: { ...wish.numbers, [name]: target.value } })}
      />
    </label>
  );
  return (
    <>
      <Row name={words.faults}>
        {KINDS.filter((kind) => kinds.includes(kind) || mischiefIn(cluster, [kind]).length > 0).map(
          (kind) => (
            <Tick
              key={kind}
              isOn={kinds.includes(kind)}
              onChange={() => onChange({ kinds: toggled(KINDS, kinds, kind) })}
            >
              {words.kinds[kind]}
            </Tick>
          ),
        )}
        {number('deeds', words.deeds)}
      </Row>
      {Object.keys(settings).length > 0 && (
        <Row name={words.settings}>
          {Object.entries(settings).map(([path, one]) => {
            const set = (change: Partial<typeof one>) =>
              onChange({ settings: { ...wish.settings, [path]: { ...one, ...change } } });
            return (
              <div key={path} className="find-setting" title={path}>
                <Tick isOn={one.isOn} onChange={() => set({ isOn: !one.isOn })}>
                  {settingName(path, lang)}
                </Tick>
                <input
                  {...CODE}
                  aria-label={words.valuesOf(settingName(path, lang))}
                  value={one.values}
                  onChange={({ target }) => set({ isOn: true, values: target.value })}
                />
              </div>
            );
          })}
        </Row>
      )}
      {cluster.lab === null && (
        <Row name={words.rules}>
          {RULES.map((rule) => (
            <Tick
              key={rule}
              isOn={wish.off.includes(rule)}
              onChange={() => onChange({ off: toggled(RULES, wish.off, rule) })}
            >
              {RULE_WORDS[lang][rule]}
            </Tick>
          ))}
        </Row>
      )}
      <Row name={words.chance}>
        <Tick isOn={!wish.keepsSeed} onChange={() => onChange({ keepsSeed: !wish.keepsSeed })}>
          {words.otherSeeds}
        </Tick>
        {number('seed', words.searchSeed)}
      </Row>
      <Row name={words.budget}>
        {number('budget', words.runs)}
        {number('until', words.until)}
      </Row>
    </>
  );
}

/** In the order of `all`, so that the order of clicks makes no other question. */
function toggled<T>(all: readonly T[], chosen: readonly T[], one: T): T[] {
  return all.filter((each) => chosen.includes(each) !== (each === one));
}

function Row({ name, children }: { readonly name: string; readonly children: ReactNode }) {
  return (
    <fieldset>
      <legend className="label">{name}</legend>
      <div>{children}</div>
    </fieldset>
  );
}

function Tick(props: {
  readonly isOn: boolean;
  readonly onChange: () => void;
  readonly children: ReactNode;
}) {
  return (
    <label>
      <input type="checkbox" checked={props.isOn} onChange={props.onChange} />
      {props.children}
    </label>
  );
}

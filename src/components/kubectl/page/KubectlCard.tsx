import { CardHead, Recent } from '../../../ui/card';
import { useCardSay } from '../../../ui/cardWords';
import { printTime } from '../../../ui/narration';
import { useOrreryState } from '../../../ui/orrery';

/** What was typed, and what kubectl has printed, verbatim; the newest first. A line that comes again is counted. */
export default function KubectlCard({ id }: { id: string }) {
  const say = useCardSay();
  const words = kubectlTexts[useOrreryState(({ view }) => view.lang)];
  const kubectl = useOrreryState(({ instant }) => instant.objects.get(id));
  if (kubectl?.kind !== 'kubectl') return <p className="hint">{say('inspector.gone')}</p>;
  return (
    <article data-entity={id}>
      <CardHead glyph={null} name={id} sentence={words.about} />
      {kubectl.commands.length > 0 && (
        <section>
          <h3>{words.commands}</h3>
          <ul className="times">
            {kubectl.commands
              .toReversed()
              .map(({ number, since, line, output, failed, endedAt }) => (
                <li key={number}>
                  <time>{printTime(since)}</time>
                  <span className="mono" lang="en">
                    {line}
                    {counted(output).map(([text, times]) => (
                      <span key={text} className={failed ? 'answer no' : 'answer'}>
                        {text}
                        {times > 1 && ` ×${times}`}
                      </span>
                    ))}
                    {endedAt === null && <span className="answer">…</span>}
                  </span>
                </li>
              ))}
          </ul>
        </section>
      )}
      <Recent entity={id} />
    </article>
  );
}

function counted(lines: readonly string[]) {
  const times = new Map<string, number>();
  for (const line of lines) times.set(line, (times.get(line) ?? 0) + 1);
  return [...times];
}

export const kubectlTexts = {
  en: { about: 'Your hand: it asks the API server, and nobody else.', commands: 'Commands' },
  ko: { about: '내 손이에요. API 서버에게만 물어봐요.', commands: '명령' },
};

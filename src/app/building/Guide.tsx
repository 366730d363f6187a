import Markdown, { type MarkdownToJSX, RuleType } from 'markdown-to-jsx/react';
import { type ReactNode, useLayoutEffect, useRef } from 'react';
import ko from '../../../docs/write-a-lesson.ko.md?raw';
import en from '../../../docs/write-a-lesson.md?raw';
import { useOrreryState } from '../../ui/orrery';
import { useBuilderWords } from './builderTexts';
import { adoptText } from './drafts';

/** Whoever looks at the lesson in between reads on at the same place. */
let scrolled = 0;

/** The guide of the repository, as it is written there. */
export default function Guide({ onOpened }: { readonly onOpened: () => void }) {
  const words = useBuilderWords();
  const lang = useOrreryState(({ view }) => view.lang);
  const page = useRef<HTMLElement>(null);
  useLayoutEffect(() => void page.current?.scrollTo(0, scrolled), []);
  const options: MarkdownToJSX.Options = {
    disableParsingRawHTML: true,
    wrapper: null,
    overrides: { h1: 'h2', h2: 'h3', a: Plain },
    renderRule(next, node, _children, { key }) {
      if (node.type !== RuleType.codeBlock || node.lang !== 'yaml') return next();
      const open = () => {
        adoptText(`${node.text.trimEnd()}\n`);
        onOpened();
      };
      return (
        <figure key={key} aria-label={words.example}>
          <pre>{node.text}</pre>
          <button type="button" className="btn" onClick={open}>
            {words.tryExample}
          </button>
        </figure>
      );
    },
  };
  return (
    <article
      ref={page}
      className="bd-guide"
      onScroll={({ currentTarget }) => {
        scrolled = currentTarget.scrollTop;
      }}
    >
      <Markdown options={options}>{lang === 'ko' ? ko : en}</Markdown>
    </article>
  );
}

/** The files that the guide links to are not in the page. */
function Plain({ children }: { readonly children?: ReactNode }) {
  return children;
}

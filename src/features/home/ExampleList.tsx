import { useOrreryState } from '../../hooks/useOrrery';
import type { CatalogEntry } from '../../store/services/library';
import { withSummaries } from './exampleSummaries';

export default function ExampleList({ examples }: { readonly examples: readonly CatalogEntry[] }) {
  const lang = useOrreryState(({ view }) => view.lang);
  return (
    <ul className="home-examples">
      {withSummaries(examples).map(({ id, title, summary }) => (
        <li key={id}>
          <a href={`#/s/${id}`}>
            {title[lang]} <small>{summary?.[lang]}</small>
          </a>
        </li>
      ))}
    </ul>
  );
}

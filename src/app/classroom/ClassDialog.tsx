import { type FormEvent, useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { changeView } from '../../store/store';
import { Modal } from '../../ui/Modal';
import { useOrrery } from '../../ui/orrery';
import { useCopy } from '../../ui/useCopy';
import { QrScreen } from '../sharing/QrCode';
import { brokerUrl, type Lead, pageWith, type Room } from './audience';
import { useClassWords } from './classTexts';

/** Begins a class on some broker, shows how to join it, and ends it. */
export function ClassDialog({ room }: { readonly room: Room }) {
  const words = useClassWords();
  const { store } = useOrrery();
  const { line, joinLink, tally } = useStore(room.state);
  const [copied, copy] = useCopy();
  const onClose = () => changeView(store, { classroom: 'joined' });
  if (line === null)
    return (
      <Modal className="class-dialog" label={words.class} onClose={onClose}>
        {(close) =>
          document.documentElement.dataset.site === undefined ? (
            <Begin room={room} onClose={close} />
          ) : (
            <>
              <h2>{words.class}</h2>
              <p>{words.notFromFile}</p>
            </>
          )
        }
      </Modal>
    );
  return (
    <QrScreen url={joinLink} line={words.scan} onClose={onClose}>
      <p role="status">
        {line === 'connected' ? words.following(tally.present) : words.lines[line]}
      </p>
      <div className="class-join">
        {joinLink !== '' && <code data-join>{joinLink}</code>}
        <button type="button" className="link" onClick={() => copy(joinLink)}>
          {words.copy[copied]}
        </button>
        <button type="button" className="link" onClick={room.end}>
          {words.end}
        </button>
      </div>
    </QrScreen>
  );
}

/** The page's own server may have a broker, and a room whose code its terminal shows already. */
async function offered(): Promise<Lead | null> {
  const answer = await fetch('class.json', { cache: 'no-store' });
  const { broker, page, secret }: Partial<Lead> = await answer.json();
  return broker === undefined ? null : { broker, page, secret };
}

function Begin({ room, onClose }: { readonly room: Room; readonly onClose: () => void }) {
  const words = useClassWords();
  const [own, setOwn] = useState<Lead | null>(null);
  const [broker, setBroker] = useState('');
  const [problem, setProblem] = useState<'noAddress' | 'insecure' | null>(null);
  useEffect(() => {
    offered().then(
      (found) => {
        if (found === null) return;
        setOwn(found);
        setBroker(found.broker);
        if (!new URLSearchParams(location.search).has('class')) return;
        history.replaceState(null, '', `${pageWith({})}${location.hash}`);
        room.lead(found);
      },
      // Then it is typed.
      () => undefined,
    );
  }, [room]);

  function begin(event: FormEvent): void {
    event.preventDefault();
    const address = broker.trim();
    const url = brokerUrl(address);
    if (url === null) setProblem('noAddress');
    else if (url.protocol === 'ws:' && location.protocol === 'https:') setProblem('insecure');
    else room.lead(address === own?.broker ? own : { broker: address, page: own?.page });
  }

  return (
    <form onSubmit={begin}>
      <h2>{words.class}</h2>
      <p>{words.about}</p>
      <label>
        {words.broker}
        <input
          className="mono"
          value={broker}
          placeholder="wss://broker.example.org:8084/mqtt"
          spellCheck={false}
          autoCapitalize="off"
          data-first-focus
          aria-invalid={problem !== null}
          onChange={({ target }) => {
            setBroker(target.value);
            setProblem(null);
          }}
        />
      </label>
      {problem !== null ? (
        <p role="alert">{words[problem]}</p>
      ) : broker === own?.broker ? (
        <p className="look">{words.ownBroker}</p>
      ) : (
        <p className="look">
          {words.anyBroker} <code>npm start -- --class</code>
        </p>
      )}
      <footer>
        <button type="button" className="btn" onClick={onClose}>
          {words.cancel}
        </button>
        <button type="submit" className="btn primary">
          {words.begin}
        </button>
      </footer>
    </form>
  );
}

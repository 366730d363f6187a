import type { Incoming } from '../../store/view';

/** Files, texts and links that are dropped or pasted anywhere on the page. */

/** Listens until the returned function is called. Whatever has a use of its own for a drop or a paste, keeps it. */
export function hearArrivals(page: Window, tell: (incoming: Incoming) => void): () => void {
  const root = page.document.documentElement;

  async function take(data: DataTransfer | null): Promise<void> {
    const file = data?.files[0];
    const name = file?.name ?? '';
    // What was dragged is gone after the first wait.
    const text = data?.getData('text/plain') ?? '';
    const files = [...(data?.items ?? [])].flatMap(
      (one) => one.webkitGetAsEntry() ?? one.getAsFile() ?? [],
    );
    // A folder has no text.
    const read = file === undefined ? text : await file.text().catch(() => '');
    if (read !== '' || files.length > 0) tell({ name, text: read, files });
  }
  function onDragOver(event: DragEvent): void {
    // Else the browser would leave the page for the file.
    event.preventDefault();
    root.dataset.dropping = '';
  }
  function onDragLeave({ relatedTarget }: DragEvent): void {
    if (relatedTarget === null) delete root.dataset.dropping;
  }
  function onDrop(event: DragEvent): void {
    delete root.dataset.dropping;
    if (event.defaultPrevented || isField(event.target)) return;
    event.preventDefault();
    void take(event.dataTransfer);
  }
  function onPaste(event: ClipboardEvent): void {
    if (!event.defaultPrevented && !isField(event.target)) void take(event.clipboardData);
  }

  page.addEventListener('dragover', onDragOver);
  page.addEventListener('dragleave', onDragLeave);
  page.addEventListener('drop', onDrop);
  page.addEventListener('paste', onPaste);
  return () => {
    page.removeEventListener('dragover', onDragOver);
    page.removeEventListener('dragleave', onDragLeave);
    page.removeEventListener('drop', onDrop);
    page.removeEventListener('paste', onPaste);
  };
}

function isField(target: EventTarget | null): boolean {
  return (
    target instanceof Element &&
    target.closest('input, textarea, [contenteditable], [data-code]') !== null
  );
}

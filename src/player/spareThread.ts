/** One thread waits for the next file: by then there may be no network to fetch its code. */
export function spareThread(start: () => Worker) {
  let waiting: Worker | null = null;
  function keep(worker: Worker): void {
    waiting?.terminate();
    waiting = worker;
    worker.onerror = () => {
      waiting = null;
    };
  }
  keep(start());
  return {
    take(): Worker {
      const worker = waiting ?? start();
      waiting = null;
      return worker;
    },
    /** For one that is through with its work. */
    keep,
  };
}

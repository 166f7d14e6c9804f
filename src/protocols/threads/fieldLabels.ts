/** Display names of the state fields of threads and shared memory. */
export const threadsFieldLabels: Readonly<Record<string, string>> = {
  phase: 'status',
  line: 'next line',
  round: 'completed rounds',
  locals: 'local variables',
  wrong: 'error',
  cells: 'shared objects',
  holder: 'lock holder',
  queue: 'waiting threads',
  gaveWay: 'threads that released a lock to retry',
  isTakenOver: 'scheduled by the user',
  setup: 'program settings',
  without: 'disabled lines',
}

import type { RunReadings } from './reading.ts'

const writeOf = ({ operations }, value?: string) =>
  operations.findLast((one) => one.do === 'put' && (value === undefined || one.value === value))
const readsOf = ({ operations }) => operations.filter((one) => one.do === 'get')
const isWritten = (value?: string) => (run) => writeOf(run, value)?.acks.length >= run.config.w
const isAnswered = (run, index = 0) => readsOf(run)[index]?.answers.length >= run.config.r
const reads =
  (value: string, index = 0) =>
  (run) =>
    isAnswered(run, index) && readsOf(run)[index].value === value

const QUORUM_SIZES = {
  goals: {
    'The write succeeds.': isWritten(),
    'The read succeeds.': isAnswered,
    'The two quorums overlap.': (run) => readsOf(run)[0].answers.some(({ from }) => writeOf(run).acks.includes(from)),
  },
}

export const QUORUM_READINGS: RunReadings = {
  'task-cause-a-stale-read': {
    goals: {
      'The write of “sold” succeeds.': isWritten('sold'),
      'Client bob reads the old value, “free”.': reads('free'),
    },
  },
  'task-read-a-failed-write': {
    goals: { 'The write of 12 does not succeed.': (run) => !isWritten('12')(run), 'Client bob reads 12.': reads('12') },
  },
  'task-choose-the-quorum-sizes': QUORUM_SIZES,
  'task-13043hi': QUORUM_SIZES,
  'task-cz8x0z': {
    goals: {
      'The write of “pen” succeeds.': isWritten('pen'),
      'Client bob reads the old value, “book”.': reads('book'),
    },
  },
  'task-yyxbg3': {
    goals: {
      'Client bob reads “pen”.': reads('pen'),
      'No smaller R would work.': (run) =>
        readsOf(run)[0]
          .answers.slice(0, -1)
          .every(({ value }) => value !== 'pen'),
    },
  },
  'task-19atfis': {
    goals: {
      'Client bob reads “pen”.': reads('pen'),
      'The read takes at most 60 ms.': (run) =>
        readsOf(run).every(({ invoked_us, returned_us }) => (returned_us ?? Infinity) - invoked_us <= 60_000),
    },
  },
  'task-1g68qdp': { goals: { 'The read returns a value.': (run) => isAnswered(run) && readsOf(run)[0].value } },
  'task-hi5ayo': { goals: { 'Client bob reads “pen”.': reads('pen') } },
  'quorum-challenge-stale': {
    goals: {
      'The write of “pen” succeeds': isWritten('pen'),
      'The read by bob returns the older value “book”': reads('book'),
    },
  },
  'quorum-challenge-old-value': {
    goals: {
      'The write of “pen” by bob succeeds': isWritten('pen'),
      'The read by carol returns the older value “book”': reads('book'),
    },
  },
  'quorum-challenge-new-then-old': {
    goals: { 'The first read returns “pen”': reads('pen'), 'The second read returns “book”': reads('book', 1) },
  },
}

import type { TiersConfig } from '../../protocols/tiers/config.ts'
import type { LabLessons, LessonLink, LessonSuggestion } from '../lesson.ts'
import { addNextLessonLinks } from '../lessonSequence.ts'
import { editConfigAndShowOutcome } from '../showOutcome.ts'

const STACK: LessonLink = { title: 'The whole stack', path: '/stack' }
const TAIL_PAPER = 'Dean and Barroso, The Tail at Scale'

const changeConfig = editConfigAndShowOutcome<TiersConfig>

const VARY_FAN_OUT: LessonSuggestion = {
  question: 'How many servers can a request use before most requests are slow?',
  label: 'Change the number of servers',
  path: '/tiers/slowest',
}

export const tiersLessons: LabLessons = {
  byScenario: addNextLessonLinks(
    'tiers',
    {
      'tiers-fan-out': {
        subject: 'The slowest of k replies',
        source: 'Lecture 2',
        summary:
          'A request that reads k shards in parallel takes as long as its slowest reply. One slow replica delays the whole page, however fast the others are.',
        suggestion: VARY_FAN_OUT,
      },
      'tiers-hedged': {
        subject: 'Hedged requests',
        source: TAIL_PAPER,
        summary:
          'If a reply is late, the web server asks a second replica and uses the first reply. One extra read cut the user’s wait from 108 ms to 59 ms.',
        suggestion: {
          question: 'How many extra reads are sent if the web server hedges after only 10 ms?',
          label: 'Hedge after 10 ms',
          run: () => changeConfig('hedging', { hedge_ms: 10 }),
        },
      },
      'tiers-hundred': {
        subject: 'Tail latency',
        source: TAIL_PAPER,
        summary:
          'Each service is slow only 1 time in 100. But a page that needs 100 services gets at least one slow reply 63% of the time.',
        suggestion: {
          question: 'How many requests stay slow if a late read is also sent to a second replica?',
          label: 'Hedge after 40 ms',
          run: () => changeConfig('hedging', { replicas: 2, hedge_ms: 40 }),
        },
      },
      'tiers-update': {
        subject: 'Parallel updates',
        source: 'Lecture 2',
        summary:
          'An update that waits for all replicas is as slow as the slowest replica. In return, every later read returns the new version.',
        suggestion: {
          question: 'How long does the user wait if the update is confirmed before the replicas reply?',
          label: 'Update in the background',
          run: () => changeConfig('updates', { updates: 'background' }),
        },
      },
      'tiers-stale': {
        subject: 'Stale caches',
        source: 'Lecture 2',
        summary:
          'Confirming an update before the replicas have it is fast. But if a message is lost, one replica keeps serving the old version: a stale read.',
        suggestion: {
          question: 'Is the update still confirmed if the web server waits for all replicas?',
          label: 'Wait for all replicas',
          run: () => changeConfig('updates', { updates: 'wait' }),
        },
      },
      'tiers-request': {
        subject: 'The two tiers',
        source: 'Lecture 2',
        summary:
          'The first tier answers from memory when it can. Only cache misses reach the slower database in the second tier, and heavy work runs in the background.',
        suggestion: {
          question: 'How many requests reach the database if there are no caches?',
          label: 'Remove the caches',
          run: () => changeConfig('the cache size', { cacheSize: 0 }),
        },
      },
      'tiers-cold-cache': {
        subject: 'Cold caches',
        source: 'Lecture 2',
        summary:
          'With empty caches, every read goes to the database, so the first request takes 95 ms. That request fills the caches, so the second takes only 21 ms.',
        suggestion: {
          question: 'Does the database read from disk at all if the caches start filled?',
          label: 'Start with warm caches',
          run: () => changeConfig('the initial caches', { warm: true }),
        },
      },
      'tiers-hot-key': {
        subject: 'Hot keys',
        source: 'Lecture 2',
        summary:
          'Sharding spreads keys over machines, but all requests for one key go to the same shard. A very popular key overloads its shard while other shards are idle.',
        suggestion: {
          question: 'Does shard 1 get fewer requests if there are twice as many shards?',
          label: 'Use 16 shards',
          run: () => changeConfig('shards', { shards: 16 }),
        },
      },
      'tiers-lost-shard': {
        subject: 'Losing a shard',
        source: 'Lecture 2',
        summary:
          'The first tier holds only cached data, so losing a whole shard loses nothing. Requests still succeed through the second tier, but they take much longer.',
        suggestion: {
          question: 'Does the second request still need the database if each shard has three replicas?',
          label: 'Use three replicas',
          run: () => changeConfig('replicas', { replicas: 3 }),
        },
      },
    },
    STACK,
  ),
  fallback: { suggestion: VARY_FAN_OUT, next: STACK },
}

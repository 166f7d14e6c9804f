import { fallbackHdfsSuggestions, hdfsLessons } from '../hdfs/lessons.ts'
import type { LabLessons } from '../lesson.ts'
import { courseJobLessons } from './text/courseJobLessons.ts'
import { createMapReduceSuggestion, createRerunButtonWithConfig, mapReduceScenarioLink } from './text/lessonLinks.ts'
import type { MapReduceRun } from './typedRun.ts'

const LECTURE = 'Lecture 2'
const PAPER = 'MapReduce paper'

const WITHOUT_COMBINER = createRerunButtonWithConfig('Turn off the combiner', 'combiner', { combiner: false })
const HDFS = mapReduceScenarioLink('hdfs-write', 'HDFS: the write pipeline')
const BARRIER = mapReduceScenarioLink('text-file', 'Early fetching and the barrier')
const CRASH = mapReduceScenarioLink('worker-crash', 'Re-execution after a worker crash')

const workerCrash = {
  subject: 'Fault tolerance',
  source: LECTURE,
  summary:
    'Map output exists only on its worker’s disk, so a crash loses it. The master runs the map task again on another worker, and the result does not change.',
  suggestion: createMapReduceSuggestion(
    'What does the master do about a worker that is slow but has not crashed?',
    'Run with a straggler',
    'slow-worker',
  ),
  next: BARRIER,
}

/** The subject, summary and suggested next steps for each MapReduce and HDFS scenario. */
export const mapReduceLessons: LabLessons<MapReduceRun> = {
  byScenario: {
    'mapreduce-word-count': {
      subject: 'Word count',
      source: LECTURE,
      summary:
        'Map emits (word, 1) for every word. The shuffle brings all values of a word to one reducer, which adds them up. All tasks of a phase run in parallel.',
      suggestion: {
        question: 'Without the combiner, which list of values does the reducer get for "rose"?',
        ...WITHOUT_COMBINER,
      },
      next: mapReduceScenarioLink('pairs', 'Shuffle and sort'),
    },
    'mapreduce-pairs': {
      subject: 'Shuffle and sort',
      source: LECTURE,
      summary:
        'The partitioner sends equal keys to the same reducer. Each reducer sorts by key, so reduce gets one key with all its values. The values can be in any order.',
      suggestion: {
        question: 'With only two reducers, which keys share a reducer?',
        ...createRerunButtonWithConfig('Use two reducers', 'reducers', { reducers: 2 }),
      },
      next: mapReduceScenarioLink('pairs-combined', 'Shuffle with a combiner'),
    },
    'mapreduce-pairs-combined': {
      subject: 'Combiners',
      source: LECTURE,
      summary:
        'A combiner merges the values of a key within one map task. The shuffle moved 7 pairs instead of 8, and the sums stayed the same.',
      suggestion: createMapReduceSuggestion('Does a combiner also work for an average?', 'Compute averages', 'average'),
      next: CRASH,
    },
    'mapreduce-worker-crash': workerCrash,
    'mapreduce-worker-fails': workerCrash,
    'mapreduce-slow-worker': {
      subject: 'Stragglers',
      source: `${PAPER}, section 3.6`,
      summary:
        'One slow task delays the whole job. The master runs a backup of that task on another worker and uses the output of whichever finishes first.',
      suggestion: {
        question: 'How long do the reducers wait without the backup task?',
        ...createRerunButtonWithConfig('Turn off backup tasks', 'backups', { speculative: false }),
      },
      next: BARRIER,
    },
    'mapreduce-text-file': {
      subject: 'The barrier',
      source: LECTURE,
      summary:
        'Reducers can fetch map output while other map tasks still run. But reduce must wait for the last map task, which may emit another value for any key.',
      suggestion: {
        question: 'How does the timeline change if the reducers start only after the last map task?',
        ...createRerunButtonWithConfig('Start the reducers late', 'slowstart', { slowstart: 1 }),
      },
      next: mapReduceScenarioLink('overview', 'Execution overview'),
    },
    'mapreduce-overview': {
      subject: 'Execution overview',
      source: LECTURE,
      summary:
        'The master only schedules tasks. Map tasks read and write their local disks, reducers fetch that data over the network, and the output goes to HDFS.',
      suggestion: {
        question: 'How many output files does the job write with three reducers?',
        ...createRerunButtonWithConfig('Use three reducers', 'reducers', { reducers: 3 }),
      },
      next: HDFS,
    },
    'mapreduce-hello-world': {
      subject: 'Word count',
      source: 'Hadoop tutorial',
      summary:
        'Two map tasks emitted 8 pairs, and their combiners left 6. A single reducer got all keys, so the result is one sorted file with 5 counts.',
      suggestion: { question: 'Without the combiner, which lists get longer?', ...WITHOUT_COMBINER },
      next: mapReduceScenarioLink('block-boundary', 'A word across a block boundary'),
    },
    'mapreduce-block-boundary': {
      subject: 'Input splits',
      source: 'Hadoop',
      summary:
        'HDFS may end a block in the middle of a word. Each map task reads the whole lines that start in its split, so every word is counted exactly once.',
      suggestion: {
        question: 'With blocks of 16 bytes, how many map tasks get no line at all?',
        ...createRerunButtonWithConfig('Use 16-byte blocks', 'block size', { block_bytes: 16 }),
      },
      next: mapReduceScenarioLink('inverted-index', 'Inverted index'),
    },
    'mapreduce-inverted-index': {
      subject: 'Inverted index',
      source: `${PAPER}, section 2.3`,
      summary:
        'Map emits (word, file name), and the shuffle groups the file names by word. The runtime is the same as for word count; only the functions differ.',
      suggestion: { question: 'Without the combiner, does the index change?', ...WITHOUT_COMBINER },
      next: mapReduceScenarioLink('grep', 'Grep'),
    },
    'mapreduce-grep': {
      subject: 'Distributed grep',
      source: `${PAPER}, section 2.3`,
      summary:
        'Map acts as a filter: it emits only the matching lines. Only 4 of the 8 lines reach the shuffle, and reduce has little left to do.',
      suggestion: {
        question: 'With two reducers, do all matches still end up in one file?',
        ...createRerunButtonWithConfig('Use two reducers', 'reducers', { reducers: 2 }),
      },
      next: mapReduceScenarioLink('average', 'A combiner that changes the result'),
    },
    'mapreduce-average': {
      subject: 'Combiners',
      source: `${PAPER}, section 4.3`,
      summary:
        'An average of averages is not the true average. Reduce can serve as the combiner only if the result does not depend on how the values are grouped.',
      suggestion: { question: 'Are the averages correct without the combiner?', ...WITHOUT_COMBINER },
      next: HDFS,
    },
    ...courseJobLessons,
    ...hdfsLessons,
  },
  fallbackFor: fallbackHdfsSuggestions,
  fallback: {
    suggestion: createMapReduceSuggestion(
      'What happens when a worker crashes during a job?',
      'See a worker crash',
      'worker-crash',
    ),
    next: HDFS,
  },
}

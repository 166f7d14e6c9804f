import texts from 'virtual:lessons/mapreduce'
import type { MapReduceConfig } from '../../protocols/mapreduce/config.ts'
import { PAGERANK_JOB, SECONDARY_SORT_JOB } from '../../protocols/mapreduce/user-functions/courseJobs.ts'
import { builtInScenarioNameOf } from '../../store/session/openRun.ts'
import { attachButtonHandlersToLessons } from '../builtInLessons.ts'
import type { LabLessons } from '../lesson.ts'
import { editConfigAndShowLastStep } from '../showOutcome.ts'
import { findCourseTopic } from '../topics.ts'
import type { MapReduceRun } from './typedRun.ts'

const rerunWithJob = (job: MapReduceConfig['job']) => () => editConfigAndShowLastStep('functions', { job })

const { map, compare, reduce } = SECONDARY_SORT_JOB

const HDFS_FALLBACK: LabLessons['fallback'] = {
  suggestion: {
    question: 'Can you crash datanodes so that a block is lost?',
    label: 'Start the challenge',
    path: '/mapreduce/mapreduce-challenge-lost-block',
    answer:
      'Yes, if every datanode with a replica crashes before the namenode has copied the block to another datanode.',
  },
  next: { title: 'Other DHTs', path: '/overlays/compare' },
}

const JOB_FALLBACK_AFTER_CRASH: LabLessons['fallback'] = {
  suggestion: {
    question: 'Can a combiner make the output wrong?',
    label: 'See a wrong combiner',
    path: '/mapreduce/mapreduce-average',
    answer: 'Yes. An average of averages is not the true average.',
  },
  next: { title: 'HDFS', path: '/mapreduce/mapreduce-hdfs-blocks' },
}

const hasCrash = ({ recording }: MapReduceRun) => recording.steps.some(({ kind }) => kind === 'crash')

function isHdfsRun(opened: MapReduceRun): boolean {
  const { lab, config } = opened.scenario
  return config.input === undefined || findCourseTopic(lab, builtInScenarioNameOf(opened))?.id === 'hdfs'
}

/** The lessons of both topics of this lab, MapReduce and HDFS. */
export const mapReduceLessons: LabLessons<MapReduceRun> = {
  byScenario: attachButtonHandlersToLessons(texts, {
    'mapreduce-secondary-sort': rerunWithJob({ map, compare, reduce }),
    'mapreduce-pagerank': rerunWithJob({ ...PAGERANK_JOB, repeat: 10 }),
  }),
  fallbackFor: (opened) =>
    isHdfsRun(opened) ? HDFS_FALLBACK : hasCrash(opened) ? JOB_FALLBACK_AFTER_CRASH : undefined,
  fallback: {
    suggestion: {
      question: 'What happens when a worker crashes during a job?',
      label: 'See a worker crash',
      path: '/mapreduce/mapreduce-worker-crash',
      answer:
        'The master misses the worker’s heartbeats, marks it dead and runs its tasks on other workers. The output is the same.',
    },
    next: { title: 'HDFS', path: '/mapreduce/mapreduce-hdfs-blocks' },
  },
}

import { builtInScenarioNameOf } from '../../store/session/openRun.ts'
import type { LabLessons, LessonLink } from '../lesson.ts'
import {
  createMapReduceSuggestion,
  createRerunButtonWithConfig,
  mapReduceScenarioLink,
} from '../mapreduce/text/lessonLinks.ts'
import type { MapReduceRun } from '../mapreduce/typedRun.ts'
import { findTopic } from '../topics.ts'

const LECTURE = 'Lecture 2'
const OTHER_DHTS: LessonLink = { title: 'Other DHTs', path: '/overlays/compare' }
const LOSE_A_BLOCK = createMapReduceSuggestion(
  'Can you crash datanodes so that a block is lost?',
  'Start the challenge',
  'challenge-lost-block',
)

/**
 * Returns the suggestions to show after an HDFS run that has no lesson of its own. Returns undefined if the run is
 * about a MapReduce job instead.
 */
export function fallbackHdfsSuggestions(opened: MapReduceRun): LabLessons['fallback'] | undefined {
  const { lab, config } = opened.scenario
  const isHdfs = config.input === undefined || findTopic(lab, builtInScenarioNameOf(opened))?.id === 'hdfs'
  return isHdfs ? { suggestion: LOSE_A_BLOCK, next: OTHER_DHTS } : undefined
}

export const hdfsLessons: LabLessons['byScenario'] = {
  'mapreduce-hdfs-write': {
    subject: 'Writing a file',
    source: LECTURE,
    summary:
      'HDFS stores each block on three datanodes in two racks. The namenode only chooses the datanodes; the data flows through them in a pipeline.',
    suggestion: {
      question: 'With only two replicas, does each block still survive a rack failure?',
      ...createRerunButtonWithConfig('Use two replicas', 'replicas', { replication: 2 }),
    },
    next: mapReduceScenarioLink('hdfs-read', 'HDFS: reading a file'),
  },
  'mapreduce-hdfs-read': {
    subject: 'Reading a file',
    source: LECTURE,
    summary:
      'A client asks the namenode where a block is, then reads the data directly from a datanode. If that datanode is down, the client tries the next replica.',
    suggestion: {
      question: 'What happens to the last read if each block has only one replica?',
      ...createRerunButtonWithConfig('Use one replica', 'replicas', { replication: 1 }),
    },
    next: mapReduceScenarioLink('hdfs-silent', 'HDFS: two datanodes crash'),
  },
  'mapreduce-hdfs-silent': {
    subject: 'Re-replication',
    source: LECTURE,
    summary:
      'The namenode detects a crash by missing heartbeats. It then has the surviving replicas copied, starting with the block that has the fewest.',
    suggestion: LOSE_A_BLOCK,
    next: mapReduceScenarioLink('hdfs-cluster', 'A MapReduce job on HDFS'),
  },
  'mapreduce-hdfs-cluster': {
    subject: 'A Hadoop cluster',
    source: LECTURE,
    summary:
      'Every machine runs both a tasktracker and a datanode. The jobtracker starts each map task where its block is stored, so the input is read locally.',
    suggestion: {
      question: 'With one replica of each block, can every map task still read locally?',
      ...createRerunButtonWithConfig('Use one replica', 'replicas', { replication: 1 }),
    },
    next: mapReduceScenarioLink('hdfs-append', 'HDFS: record append'),
  },
  'mapreduce-hdfs-append': {
    subject: 'Record append',
    source: 'GFS paper, section 3.3',
    summary:
      'The primary replica decides where each record goes. After a failure the client retries, so a record is stored at least once and may appear twice.',
    suggestion: {
      question: 'With two replicas, w4 is not involved. Is there still a duplicate?',
      ...createRerunButtonWithConfig('Use two replicas', 'replicas', { replication: 2 }),
    },
    next: mapReduceScenarioLink('hdfs-rebalance', 'HDFS: rebalancing'),
  },
  'mapreduce-hdfs-rebalance': {
    subject: 'Rebalancing',
    source: LECTURE,
    summary:
      'Rebalancing moves replicas from full datanodes to empty ones. Each replica is copied before it is deleted, so no block is ever short of replicas.',
    suggestion: {
      question: 'How many blocks move to w5 if each block has only two replicas?',
      ...createRerunButtonWithConfig('Use two replicas', 'replicas', { replication: 2 }),
    },
    next: OTHER_DHTS,
  },
}

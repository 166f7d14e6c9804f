import type { PhraseTable } from '../../engine/text/phraseTable.ts'
import type { LessonLink } from '../../labs/lesson.ts'

/** The run that the Start button and the → key open. */
export const START_BUTTON_SCENARIO_NAME = 'chord-join-50'

/** The text on the card of a core topic. */
export interface TopicCardText {
  readonly description: string
  /** A second lesson of the topic that is worth a direct link. */
  readonly secondLesson: LessonLink
}

/** The cards by topic ID, in display order. Chord is first, because the Start button above it opens Chord. */
export const TOPIC_CARDS: Readonly<Record<string, TopicCardText>> = {
  chord: {
    description: 'Find the node that stores a key while nodes join and fail.',
    secondLesson: { title: 'Finger tables', path: '/chord/chord-fingers-80' },
  },
  quorum: {
    description: 'Write to W replicas and read from\u00a0R. Can a read be stale?',
    secondLesson: { title: 'A stale read', path: '/quorum/quorum-stale-read' },
  },
  mesos: {
    description: 'Share a cluster by offering its resources to frameworks.',
    secondLesson: { title: 'Fair sharing (DRF)', path: '/mesos/mesos-drf-contended' },
  },
  mapreduce: {
    description: 'Count words in parallel with map, shuffle and reduce.',
    secondLesson: { title: 'A worker crashes', path: '/mapreduce/mapreduce-worker-crash' },
  },
  hdfs: {
    description: 'Replicate the blocks of a file so that it survives failures.',
    secondLesson: { title: 'Two datanodes crash', path: '/mapreduce/mapreduce-hdfs-silent' },
  },
}

/** The subtitles of the other topics, by topic id. */
export const TOPIC_SUBTITLES: PhraseTable = {
  spark: 'Lineage, stages and cache',
  overlays: 'CAN, Pastry, Tapestry, Kademlia',
  'logical-clocks': 'Lamport and vector timestamps',
  'two-phase-commit': 'All commit or all abort',
  paxos: 'Consensus on one value',
  raft: 'Elections and replicated logs',
  threads: 'Races, locks and deadlocks',
  tiers: 'Caches and tail latency',
  stack: 'One job through every layer',
  custom: 'Your own code, gossip, snapshots',
}

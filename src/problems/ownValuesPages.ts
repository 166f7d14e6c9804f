import type { ProblemFieldTexts } from './definition.ts'

/** The problems that share a form. The IDs and the names of the questions are part of URLs and lecture files. */
export interface OwnValuesPage {
  readonly lab: string
  readonly id: string
  /** The ID of the course topic. */
  readonly topic: string
  readonly subject: string
  /** The problem type of each question, in the order of the menu. */
  readonly questions: Readonly<Record<string, string>>
  /** The question of a URL that names none. Defaults to the first. */
  readonly defaultQuestion?: string
  /** Whether a student can choose the question while solving a lecture's task. */
  readonly offersQuestionsInTask?: true
}

export const OWN_VALUES_PAGES: readonly OwnValuesPage[] = [
  {
    lab: 'chord',
    id: 'exercise',
    topic: 'chord',
    subject: 'Chord ring',
    offersQuestionsInTask: true,
    questions: {
      owner: 'chord-owner',
      fingers: 'chord-fingers',
      lookup: 'chord-lookup',
      join: 'chord-join',
      newFingers: 'chord-join-fingers',
      fail: 'chord-fail',
    },
    defaultQuestion: 'join',
  },
  {
    lab: 'chord',
    id: 'hashing-exercise',
    topic: 'chord',
    subject: 'Consistent hashing',
    questions: { hashing: 'consistent-hashing' },
  },
  {
    lab: 'quorum',
    id: 'exercise',
    topic: 'quorum',
    subject: 'Quorum sizes and availability',
    offersQuestionsInTask: true,
    questions: {
      pairs: 'quorum-pairs',
      overlap: 'quorum-overlap',
      availability: 'quorum-availability',
      requests: 'quorum-stale-read',
    },
  },
  {
    lab: 'mesos',
    id: 'exercise',
    topic: 'mesos',
    subject: 'Fair sharing and offers',
    questions: { drf: 'mesos-drf', offers: 'mesos-offers' },
  },
  {
    lab: 'mapreduce',
    id: 'exercise',
    topic: 'mapreduce',
    subject: 'MapReduce job',
    questions: {
      wordCount: 'mapreduce-phases',
      shuffle: 'mapreduce-shuffle',
      network: 'mapreduce-network',
      crash: 'mapreduce-crash',
    },
  },
  {
    lab: 'mapreduce',
    id: 'hdfs-exercise',
    topic: 'hdfs',
    subject: 'HDFS blocks',
    questions: { placement: 'hdfs-placement', repair: 'hdfs-repair' },
  },
  { lab: 'spark', id: 'exercise', topic: 'spark', subject: 'Spark stages', questions: { stages: 'spark-stages' } },
  {
    lab: 'custom',
    id: 'clocks-exercise',
    topic: 'logical-clocks',
    subject: 'Logical clocks',
    questions: { timestamps: 'clocks-timestamps', vectors: 'clocks-vectors' },
  },
  {
    lab: 'custom',
    id: 'commit-exercise',
    topic: 'two-phase-commit',
    subject: 'Two-phase commit',
    questions: { outcome: 'two-phase-commit-outcome' },
  },
  { lab: 'custom', id: 'paxos-exercise', topic: 'paxos', subject: 'Paxos', questions: { value: 'paxos-value' } },
  { lab: 'raft', id: 'exercise', topic: 'raft', subject: 'Raft elections', questions: { election: 'raft-election' } },
]

/** Returns the name by which a lecture shows the page, such as `chord/exercise`. */
export const nameOwnValuesPage = ({ lab, id }: OwnValuesPage): string => `${lab}/${id}`

export const findOwnValuesPage = (name: string): OwnValuesPage | undefined =>
  OWN_VALUES_PAGES.find((page) => nameOwnValuesPage(page) === name)

/** Returns the page that offers a problem type, and the name of the type's question on that page. */
export function locateProblemType(typeId: string): { readonly page: OwnValuesPage; readonly question: string } {
  for (const page of OWN_VALUES_PAGES) {
    const question = Object.keys(page.questions).find((name) => page.questions[name] === typeId)
    if (question) return { page, question }
  }
  throw new Error(`No page offers the problem type ${typeId}.`)
}

/** Returns the URL path that opens a problem type with the user's own values. */
export function formatOwnValuesPath(typeId: string, texts: ProblemFieldTexts = {}): string {
  const { page, question } = locateProblemType(typeId)
  return `/${nameOwnValuesPage(page)}/${new URLSearchParams({ question, ...texts })}`
}

/** A link to an "Enter your own exercise" page. The page itself is listed in its lab's `contents.ts`. */
export interface ExercisePageLink {
  /** The subject of the exercise, such as "Consistent hashing". */
  readonly subject: string
  readonly topic: string
  readonly lab: string
  readonly page: string
}

/** The exercise pages of the core topics. A topic's main exercise comes first. */
export const EXERCISE_PAGES: readonly ExercisePageLink[] = [
  { subject: 'Chord ring', topic: 'chord', lab: 'chord', page: 'exercise' },
  { subject: 'Consistent hashing', topic: 'chord', lab: 'chord', page: 'hashing-exercise' },
  { subject: 'Quorum sizes and availability', topic: 'quorum', lab: 'quorum', page: 'exercise' },
  { subject: 'Fair sharing (DRF)', topic: 'mesos', lab: 'mesos', page: 'exercise' },
  { subject: 'MapReduce word count', topic: 'mapreduce', lab: 'mapreduce', page: 'exercise' },
  { subject: 'HDFS blocks', topic: 'hdfs', lab: 'mapreduce', page: 'hdfs-exercise' },
]

export function findExercisePage(lab: string, page: string): ExercisePageLink | undefined {
  return EXERCISE_PAGES.find((exercise) => exercise.lab === lab && exercise.page === page)
}

import type { LoadedRun } from '../store/session/openRun.ts'

/** A link to a scenario or page. */
export interface LessonLink {
  readonly title: string
  /** The URL after `#`, such as `/chord/chord-fingers-80`. */
  readonly path: string
}

/** One experiment that the summary suggests. Its button opens `path` or calls `run`. */
export type SuggestedLessonExperiment = {
  readonly question: string
  readonly label: string
  /** Needed unless the conclusion of the new run answers the question. */
  readonly answer?: string
} & (
  | { readonly path: string }
  | {
      run(): void
      /**
       * The ID or the kind of the outcome value that answers the question. The conclusion starts with that value.
       * Undefined for an open question, or if the button changes no run.
       */
      readonly measure: string | undefined
    }
)

/** The texts that accompany a run: its subject, shown at the start, and its summary, shown at the end. */
export interface Lesson {
  /** The subject within the lab, such as "Joining the ring". */
  readonly subject: string
  /** The slides or paper sections that cover the subject, such as "slides 15 to 28". */
  readonly source?: string
  /**
   * The main idea in one or two sentences. It is shown at the end of the run, but not if the user has edited the
   * scenario.
   */
  readonly summary: string
  readonly suggestion: SuggestedLessonExperiment
  readonly next: LessonLink
  /** Lessons about systems that this lesson only names. */
  readonly related?: readonly LessonLink[]
}

/** A lesson as the build copies it from a scenario file. It is plain data, so its suggestion has no `run` function. */
export interface SerializableLesson extends Omit<Lesson, 'suggestion'> {
  readonly suggestion: Pick<SuggestedLessonExperiment, 'question' | 'label' | 'answer'> & {
    readonly path?: string
    readonly measure?: string
    /** Runs the scenario again with these `config` values. `setting` names the change in the Undo button. */
    readonly rerun?: { readonly setting: string; readonly config: object }
  }
}

export interface LabLessons<Run = LoadedRun> {
  /** The lessons by built-in scenario name. */
  readonly byScenario: Readonly<Record<string, Lesson>>
  /**
   * Returns the suggestion and next link for a run that has no lesson, or undefined to use `fallback`. A lab that
   * teaches two topics, such as MapReduce and HDFS, uses this to give each topic its own suggestion.
   */
  readonly fallbackFor?: (opened: Run) => LabLessons['fallback'] | undefined
  /**
   * The suggestion and the next link for runs that have no lesson: the user's own scenarios, edited scenarios and
   * branches. An edited scenario or a branch still uses the `next` link of the scenario that it came from.
   */
  readonly fallback: Pick<Lesson, 'suggestion' | 'next'>
}

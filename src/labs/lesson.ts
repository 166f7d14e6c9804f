import type { LoadedRun } from '../store/session/openRun.ts'

/** A link to a scenario or page. */
export interface LessonLink {
  readonly title: string
  /** The URL after `#`, such as `/chord/chord-fingers-80`. */
  readonly path: string
}

/** One experiment that the summary suggests. Its button opens `path` or calls `run`. */
export type LessonSuggestion = { readonly question: string; readonly label: string } & (
  | { readonly path: string }
  | { run(): void }
)

/** The texts that introduce and conclude a run: the topic line, and the summary at the end. */
export interface Lesson {
  /** The subject within the lab, such as "Joining the ring". */
  readonly subject: string
  /** The slides or paper sections that cover the subject, such as "slides 15 to 28". */
  readonly source?: string
  /** The main idea in one or two sentences. It is shown only after the unchanged scenario. */
  readonly summary: string
  readonly suggestion: LessonSuggestion
  readonly next: LessonLink
}

export interface LabLessons {
  /** The lessons by built-in scenario name. */
  readonly byScenario: Readonly<Record<string, Lesson>>
  /** Returns the lesson for an edited scenario, if the lab can confirm that the lesson is still true of that run. */
  readonly forEdited?: (opened: LoadedRun) => Lesson | undefined
  /** Replaces `fallback` for the runs of a second topic in the same lab. */
  readonly fallbackFor?: (opened: LoadedRun) => LabLessons['fallback'] | undefined
  /**
   * Used for the user's own scenarios, edited scenarios and branches. Edited scenarios and branches keep their
   * original's `next`.
   */
  readonly fallback: Pick<Lesson, 'suggestion' | 'next'>
}

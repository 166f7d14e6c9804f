import type { Opened } from '../store/opened.ts'

/** A link to a scenario or page. */
export interface Destination {
  readonly title: string
  /** The URL after `#`, such as `/chord/chord-fingers-80`. */
  readonly path: string
}

/** One experiment that the summary suggests. Its button opens `path` or calls `run`. */
export type Suggestion = { readonly question: string; readonly label: string } & (
  | { readonly path: string }
  | { run(): void }
)

/** The texts that frame a run: its topic line, and the summary at its end. */
export interface Lesson {
  /** The subject within the lab, such as "Joining the ring". */
  readonly subject: string
  /** Where the lectures or a paper cover it, such as "slides 15 to 28". */
  readonly source?: string
  /** The main idea in one or two sentences. It is shown only after the unchanged scenario. */
  readonly summary: string
  readonly suggestion: Suggestion
  readonly next: Destination
}

/** The lessons of a lab. */
export interface Lessons {
  /** By the name of a built-in scenario. */
  readonly byScenario: Readonly<Record<string, Lesson>>
  /** The lesson of an edited scenario, if the lab knows that it is true of that run. */
  readonly forEdited?: (opened: Opened) => Lesson | undefined
  /** Replaces `fallback` for the runs of a second topic in the same lab. */
  readonly fallbackFor?: (opened: Opened) => Lessons['fallback'] | undefined
  /** For the user's own scenarios, edited scenarios and branches. The last two keep their original's `next`. */
  readonly fallback: Pick<Lesson, 'suggestion' | 'next'>
}

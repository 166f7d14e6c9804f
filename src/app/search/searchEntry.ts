/** The label of each kind of result. */
export const SEARCH_KIND_LABELS = {
  chapter: 'Chapter',
  lecture: 'Lecture',
  lesson: 'Lesson',
  challenge: 'Challenge',
  build: 'Build your own',
  page: 'Interactive page',
  live: 'Live system',
  problem: 'Practice problem',
  topic: 'Topic',
  definition: 'Definition',
  manual: 'Manual',
} as const

export type SearchKind = keyof typeof SEARCH_KIND_LABELS

/** The screen that a result opens. */
export type SearchTarget =
  | { readonly path: string }
  | { readonly lesson: string; readonly keyStep: number }
  | { readonly term: string }
  | { readonly manual: string; readonly anchor: string | undefined }

/** The text of one screen or paragraph. */
export interface SearchPassage {
  readonly text: string
  /** Omitted if the passage is on the entry's first screen. */
  readonly target?: SearchTarget
  /** The passage may give away the answer to this question, which the entry's passage number `passage` asks. */
  readonly follows?: { readonly lecture: string; readonly question: string; readonly passage: number }
}

/** A lesson, a stop, a definition or another thing that teaches. The build lists them all. */
export interface SearchEntry {
  readonly kind: SearchKind
  /** The ID of a topic in the catalog. */
  readonly topic: string | undefined
  readonly title: string
  /** The question that a stop answers. It completes a title such as "The rule". */
  readonly question?: string | undefined
  /** Where the entry is, such as "Lecture 1, slide 29". */
  readonly source?: string | undefined
  readonly target: SearchTarget
  readonly passages: readonly SearchPassage[]
  /** Entries that teach the same content have the same number. The search lists only one of them. */
  readonly content?: number
}

/** The texts by which an entry or a command is found. */
export interface SearchDocument {
  readonly id: number | string
  /** The title without its topic. A query that names all of it finds the entry first. */
  readonly name: string
  /** The topic, the section and the kind. */
  readonly context: string
  readonly question: string
  /** Summaries, keywords and slide numbers. */
  readonly about: string
  readonly text: string
}

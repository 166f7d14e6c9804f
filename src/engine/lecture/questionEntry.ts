interface EntryOfKind<Kind extends string, Correct> {
  readonly kind: Kind
  /** Null until the author has entered it. The students' copy of an assignment lacks this field. */
  readonly correct?: Correct | null
  /** The reason for the correct answer. */
  readonly explanation?: string
}

interface NumberEntry extends EntryOfKind<'number', number> {
  /** The largest difference from `correct` that still counts as correct. */
  readonly tolerance?: number
  readonly unit?: string
}

/** The field in which a student types the answer to a question. The teacher marks a `written` answer. */
export type QuestionEntry =
  | NumberEntry
  | EntryOfKind<'list' | 'set', readonly number[]>
  | EntryOfKind<'text', readonly string[]>
  | EntryOfKind<'written', string>

export type EntryKind = QuestionEntry['kind']

export const listAcceptedTexts = (correct: readonly string[] | null | undefined): string[] =>
  (correct ?? []).filter((text) => text.trim() !== '')

export const formatNumberWithUnit = (value: number, unit = ''): string =>
  `${value}${unit === '' || unit === '%' ? '' : ' '}${unit}`

export const formatNumberList = (values: readonly number[]): string => values.join(', ') || 'none'

/** Adds a zero to a number such as 1.125, because its point could otherwise separate thousands. */
export const withoutAmbiguousPoint = (text: string): string => text.replace(/^-?[1-9]\d{0,2}\.\d{3}(?![\de])/, '$&0')

/** Returns a correct answer as a student would type it, or undefined if the entry has none. */
export function formatModelEntry(entry: QuestionEntry): string | undefined {
  const text = formatCorrectValue(entry)
  return text && entry.kind === 'number' ? withoutAmbiguousPoint(text) : text
}

function formatCorrectValue(entry: QuestionEntry): string | undefined {
  if (entry.correct === undefined || entry.correct === null) return undefined
  switch (entry.kind) {
    case 'number':
      return formatNumberWithUnit(entry.correct, entry.unit)
    case 'list':
    case 'set':
      return formatNumberList(entry.correct)
    case 'text':
      return listAcceptedTexts(entry.correct)[0]
    case 'written':
      return entry.correct.trim() || undefined
  }
}

/** The teacher can mark a written answer without a model answer. */
export const lacksCorrectAnswer = (entry: QuestionEntry): boolean =>
  entry.kind !== 'written' && formatModelEntry(entry) === undefined

/** Describes all correct answers, such as "5 hops (± 0.5)". Returns "" if the entry has none. */
export function describeCorrectEntry(entry: QuestionEntry): string {
  if (entry.kind === 'text') return listAcceptedTexts(entry.correct).join(' or ')
  const model = formatCorrectValue(entry) ?? ''
  return model && entry.kind === 'number' && entry.tolerance ? `${model} (± ${entry.tolerance})` : model
}

interface AnswerChoice {
  readonly text: string
  readonly correct?: boolean
  readonly explanation?: string
}

/** A screen shows the answer to an entry like a correct choice: a short heading, and a text below it. */
export function toAnswerChoice(entry: QuestionEntry): AnswerChoice {
  const answer = describeCorrectEntry(entry)
  if (answer === '')
    return { text: 'This question has no model answer.', correct: true, explanation: entry.explanation }
  return entry.kind === 'written'
    ? { text: 'Model answer', correct: true, explanation: [answer, entry.explanation].filter(Boolean).join(' ') }
    : { text: `Answer: ${answer}`, correct: true, explanation: entry.explanation }
}

/** Says what to type. It does not depend on the correct answer. */
export function describeEntryNotation(entry: QuestionEntry): string {
  switch (entry.kind) {
    case 'number':
      return entry.unit ? `Answer with one number, in ${entry.unit}.` : 'Answer with one number.'
    case 'list':
      return 'Answer with numbers in the right order, separated by commas.'
    case 'set':
      return 'Answer with numbers in any order, separated by commas, or with “none”.'
    case 'text':
      return 'Answer with a word or a short phrase.'
    case 'written':
      return 'Answer in your own words.'
  }
}

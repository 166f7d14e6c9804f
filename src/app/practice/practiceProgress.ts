import * as v from 'valibot'
import { withoutItem } from '../../engine/text/collections.ts'
import { keepValidItems, mergeProgressItems } from '../progress/progressItems.ts'

export const PROBLEMS_PER_SET = 5
export const MAX_ANSWER_FIELD_LENGTH = 200
/** The answers to older problems are dropped, so that the stored text stays small. */
const MAX_STORED_ANSWERS = 200

const seedSchema = v.pipe(v.number(), v.safeInteger(), v.minValue(0))

const answerSchema = v.object({
  type: v.string(),
  seed: seedSchema,
  /** The text of each field, as the student typed it. */
  entries: v.array(v.string()),
  isSubmitted: v.boolean(),
})

const typeProgressSchema = v.object({
  type: v.string(),
  /** The seed of the problem that was open last. */
  seed: seedSchema,
  /** The results of the problems that the student has submitted in the latest set. */
  results: v.pipe(v.array(v.object({ seed: seedSchema, isCorrect: v.boolean() })), v.maxLength(PROBLEMS_PER_SET)),
})

export type PracticeAnswer = v.InferOutput<typeof answerSchema>
type TypeProgress = v.InferOutput<typeof typeProgressSchema>
export type ProblemSetResults = TypeProgress['results']
type ProblemId = Pick<PracticeAnswer, 'type' | 'seed'>

/** In both lists, the item that was used last is at the end. */
export const practiceProgressSchema = v.object({ types: v.array(typeProgressSchema), answers: v.array(answerSchema) })
export type PracticeProgress = v.InferOutput<typeof practiceProgressSchema>

export const NO_PRACTICE_PROGRESS: PracticeProgress = { types: [], answers: [] }

/** Reads stored progress. A damaged item is dropped, and the other items are kept. */
export function parsePracticeProgress(stored: unknown): PracticeProgress {
  const { types, answers } = Object(stored) as Record<string, unknown>
  return { types: keepValidItems(typeProgressSchema, types), answers: keepValidItems(answerSchema, answers) }
}

/** Keeps the answers and results of both sides, up to the usual limits. A submitted answer replaces a draft. */
export function mergePracticeProgress(imported: PracticeProgress, local: PracticeProgress): PracticeProgress {
  const answers = mergeProgressItems(
    imported.answers,
    local.answers,
    ({ type, seed }) => `${type}/${seed}`,
    (importedAnswer, answer) => (importedAnswer.isSubmitted && !answer.isSubmitted ? importedAnswer : answer),
  )
  return {
    types: mergeProgressItems(imported.types, local.types, ({ type }) => type, mergeTypeProgress),
    answers: answers.slice(-MAX_STORED_ANSWERS),
  }
}

function mergeTypeProgress(imported: TypeProgress, local: TypeProgress): TypeProgress {
  const results = mergeProgressItems(imported.results, local.results, ({ seed }) => seed)
  return { ...local, results: results.slice(-PROBLEMS_PER_SET) }
}

export const findProblemTypeProgress = ({ types }: PracticeProgress, typeId: string): TypeProgress | undefined =>
  types.find(({ type }) => type === typeId)

export const findPracticeAnswer = ({ answers }: PracticeProgress, id: ProblemId): PracticeAnswer | undefined =>
  answers.find(({ type, seed }) => type === id.type && seed === id.seed)

/** Returns the results of the set that a problem belongs to. After five results, another problem starts a new set. */
export function findResultsOfProblemSet(progress: PracticeProgress, { type, seed }: ProblemId): ProblemSetResults {
  const results = findProblemTypeProgress(progress, type)?.results ?? []
  return results.length < PROBLEMS_PER_SET || results.some((result) => result.seed === seed) ? results : []
}

export const countCorrectResults = (results: ProblemSetResults): number =>
  results.filter(({ isCorrect }) => isCorrect).length

function withTypeProgress(progress: PracticeProgress, changed: TypeProgress): PracticeProgress {
  return { ...progress, types: [...progress.types.filter(({ type }) => type !== changed.type), changed] }
}

function withAnswer(progress: PracticeProgress, answer: PracticeAnswer): PracticeProgress {
  const replaced = findPracticeAnswer(progress, answer)
  const answers = [...withoutItem(progress.answers, replaced), answer]
  return { ...progress, answers: answers.slice(-MAX_STORED_ANSWERS) }
}

export function withLastOpenedProblem(progress: PracticeProgress, { type, seed }: ProblemId): PracticeProgress {
  return withTypeProgress(progress, { type, seed, results: findProblemTypeProgress(progress, type)?.results ?? [] })
}

/** Stores an answer that the student is still typing. It never replaces an answer that was already submitted. */
export function withDraftAnswer(
  progress: PracticeProgress,
  { type, seed }: ProblemId,
  entries: string[],
): PracticeProgress {
  if (findPracticeAnswer(progress, { type, seed })?.isSubmitted) return progress
  return withAnswer(progress, { type, seed, entries, isSubmitted: false })
}

/** Stores a submitted answer. Only the first attempt at a problem counts, because its feedback reveals the solution. */
export function withSubmittedAnswer(
  progress: PracticeProgress,
  { type, seed }: ProblemId,
  entries: string[],
  isCorrect: boolean,
): PracticeProgress {
  if (findPracticeAnswer(progress, { type, seed })?.isSubmitted) return progress
  const set = findResultsOfProblemSet(progress, { type, seed })
  const results = set.some((result) => result.seed === seed) ? set : [...set, { seed, isCorrect }]
  return withAnswer(withTypeProgress(progress, { type, seed, results }), { type, seed, entries, isSubmitted: true })
}

import * as v from 'valibot'
import { withoutItem } from '../../engine/text/collections.ts'
import { fieldsOf } from '../../engine/text/fields.ts'
import { keepValidItems, mergeProgressItems } from '../../loading/stored/progressItems.ts'

export const PROBLEMS_PER_SET = 5
/** The answers to older problems are dropped, so that the stored text stays small. */
const MAX_STORED_ANSWERS = 200

const MAX_STORED_EXAMS = 10

const seedSchema = v.pipe(v.number(), v.safeInteger(), v.minValue(0))

const trySchema = v.object({
  /** The text of each field, as the student typed it. */
  entries: v.array(v.string()),
  isSubmitted: v.boolean(),
})

const answerSchema = v.object({
  type: v.string(),
  seed: seedSchema,
  ...trySchema.entries,
  /** Follows an incorrect first try. It is absent if the student chose to see the answer instead. */
  secondTry: v.optional(trySchema),
})

const examProgressSchema = v.object({
  /** The URL after `#`. */
  path: v.string(),
  /** The text of each field of each problem. */
  entries: v.array(v.array(v.string())),
  isSubmitted: v.boolean(),
})

const resultSchema = v.object({
  seed: seedSchema,
  isCorrect: v.boolean(),
  /** Whether the second try was correct. It does not count for the score. */
  isCorrected: v.optional(v.boolean()),
})

const typeProgressSchema = v.object({
  type: v.string(),
  /** The seed of the problem that was open last. */
  seed: seedSchema,
  /** The results of the problems that the student has submitted in the latest set. */
  results: v.pipe(v.array(resultSchema), v.maxLength(PROBLEMS_PER_SET)),
})

type PracticeAnswer = v.InferOutput<typeof answerSchema>
export type ProblemTries = Omit<PracticeAnswer, 'type' | 'seed'>
export type MockExamProgress = v.InferOutput<typeof examProgressSchema>
type TypeProgress = v.InferOutput<typeof typeProgressSchema>
export type ProblemSetResults = TypeProgress['results']
type ProblemId = Pick<PracticeAnswer, 'type' | 'seed'>

/** In each list, the item that was used last is at the end. */
export const practiceProgressSchema = v.object({
  types: v.array(typeProgressSchema),
  answers: v.array(answerSchema),
  exams: v.optional(v.pipe(v.array(examProgressSchema), v.maxLength(MAX_STORED_EXAMS))),
})
export type PracticeProgress = v.InferOutput<typeof practiceProgressSchema>

export const NO_TRIES: ProblemTries = { entries: [], isSubmitted: false }

export const NO_PRACTICE_PROGRESS: PracticeProgress = { types: [], answers: [] }

/** Reads stored progress. A damaged item is dropped, and the other items are kept. */
export function parsePracticeProgress(stored: unknown): PracticeProgress {
  const { types, answers, exams } = fieldsOf(stored)
  return {
    types: keepValidItems(typeProgressSchema, types),
    answers: keepValidItems(answerSchema, answers),
    exams: exams === undefined ? undefined : keepValidItems(examProgressSchema, exams),
  }
}

/** Keeps the answers and results of both sides, up to the usual limits. A submitted answer replaces a draft. */
export function mergePracticeProgress(imported: PracticeProgress, local: PracticeProgress): PracticeProgress {
  const answers = mergeProgressItems(
    imported.answers,
    local.answers,
    ({ type, seed }) => `${type}/${seed}`,
    preferSubmitted,
  )
  const exams = imported.exams
    ? mergeProgressItems(imported.exams, local.exams ?? [], ({ path }) => path, preferSubmitted)
    : local.exams
  return {
    types: mergeProgressItems(imported.types, local.types, ({ type }) => type, mergeTypeProgress),
    answers: answers.slice(-MAX_STORED_ANSWERS),
    exams: exams?.slice(-MAX_STORED_EXAMS),
  }
}

const preferSubmitted = <Item extends { isSubmitted: boolean }>(imported: Item, local: Item): Item =>
  imported.isSubmitted && !local.isSubmitted ? imported : local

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

export function withAnswer(progress: PracticeProgress, answer: PracticeAnswer): PracticeProgress {
  const replaced = findPracticeAnswer(progress, answer)
  const answers = [...withoutItem(progress.answers, replaced), answer]
  return { ...progress, answers: answers.slice(-MAX_STORED_ANSWERS) }
}

export function withLastOpenedProblem(progress: PracticeProgress, { type, seed }: ProblemId): PracticeProgress {
  return withTypeProgress(progress, { type, seed, results: findProblemTypeProgress(progress, type)?.results ?? [] })
}

/** Returns the try whose result the page reveals, or undefined while the student can still try. */
export function findFinalTry(tries: ProblemTries | undefined): ProblemTries | undefined {
  const latest = tries?.secondTry ?? tries
  return latest?.isSubmitted ? latest : undefined
}

/**
 * Stores the student's tries. Only the first try counts for the score, so it never changes after it is submitted.
 * A submitted first try is correct unless it opens a second try.
 */
export function withProblemTries(
  progress: PracticeProgress,
  { type, seed }: ProblemId,
  tries: ProblemTries,
): PracticeProgress {
  const stored = findPracticeAnswer(progress, { type, seed })
  if (stored?.isSubmitted) {
    const isOutdated = findFinalTry(stored) !== undefined || !tries.isSubmitted
    return isOutdated ? progress : withAnswer(progress, { ...stored, secondTry: tries.secondTry })
  }
  const changed = withAnswer(progress, { ...tries, type, seed })
  if (!tries.isSubmitted) return changed
  const set = findResultsOfProblemSet(progress, { type, seed })
  const results = set.some((result) => result.seed === seed) ? set : [...set, { seed, isCorrect: !tries.secondTry }]
  return withTypeProgress(changed, { type, seed, results })
}

export function withCorrectedResult(progress: PracticeProgress, { type, seed }: ProblemId): PracticeProgress {
  const stored = findProblemTypeProgress(progress, type)
  if (stored === undefined) return progress
  const results = stored.results.map((result) => (result.seed === seed ? { ...result, isCorrected: true } : result))
  return withTypeProgress(progress, { ...stored, results })
}

export const findMockExamProgress = ({ exams }: PracticeProgress, path: string): MockExamProgress =>
  exams?.find((exam) => exam.path === path) ?? { path, entries: [], isSubmitted: false }

export function withMockExamProgress(
  progress: PracticeProgress,
  path: string,
  change: Partial<MockExamProgress>,
): PracticeProgress {
  const exam = findMockExamProgress(progress, path)
  return {
    ...progress,
    exams: [...withoutItem(progress.exams ?? [], exam), { ...exam, ...change }].slice(-MAX_STORED_EXAMS),
  }
}

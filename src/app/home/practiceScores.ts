import { distinctItems } from '../../engine/text/collections.ts'
import { CORE_TOPICS } from '../../labs/topics.ts'
import { PROBLEM_TYPES } from '../../problems/problemTypes.ts'
import {
  countCorrectResults,
  findProblemTypeProgress,
  type PracticeProgress,
  type ProblemSetResults,
} from '../practice/practiceProgress.ts'

type Scored = { readonly results: ProblemSetResults }

/** The share of correct answers. An item without results ranks after all others. */
const rankOf = ({ results }: Scored) => (results.length === 0 ? 2 : countCorrectResults(results) / results.length)

const weakestFirst = (a: Scored, b: Scored) => rankOf(a) - rankOf(b)

/** Returns the practice scores by topic, the weakest first, and the type of problem that the student should try next. */
export function computePracticeScores(progress: PracticeProgress) {
  const types = PROBLEM_TYPES.map((type) => ({
    ...type,
    results: findProblemTypeProgress(progress, type.id)?.results ?? [],
  }))
  const topics = distinctItems(types.map(({ topic }) => topic))
    .map((title) => {
      const ownTypes = types.filter(({ topic }) => topic === title).sort(weakestFirst)
      return { title, weakestType: ownTypes[0], results: ownTypes.flatMap(({ results }) => results) }
    })
    .filter(({ weakestType, results }) => results.length > 0 || isCoreType(weakestType?.id ?? ''))
    .sort(weakestFirst)
  const weakest = topics.find(({ results }) => results.some(({ isCorrect }) => !isCorrect))?.weakestType
  return { topics, weakest, next: weakest ?? types.find(({ results }) => results.length === 0) ?? types[0] }
}

const isCoreType = (id: string) => CORE_TOPICS.some(({ problems }) => problems?.includes(id))

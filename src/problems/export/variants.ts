import { formatCount } from '../../engine/text/plural.ts'
import type { PracticeProblem, ProblemType } from '../problem.ts'

/** The maximum number of problems in one export, summed over all its types. */
const MAX_EXPORTED_PROBLEMS = 1000

/**
 * The highest seed that an export can start with. It equals the highest seed that the Practice page accepts in its URL.
 */
export const MAX_PROBLEM_EXPORT_SEED = Number.MAX_SAFE_INTEGER

/** Returns a seed with ten digits, which are too many to try on the Practice page. */
export const chooseSecretSeed = (): number => 1e9 + (crypto.getRandomValues(new Uint32Array(1))[0] ?? 0)

/** After this many seeds in a row that repeat earlier problems, a type is assumed to have no further variants. */
const MAX_REPEATS = 300

/** Different problems of one type, in the order of their seeds. */
export interface ProblemVariants<Type = Omit<ProblemType, 'load'>> {
  readonly type: Type
  readonly problems: readonly PracticeProblem[]
}

export interface ProblemVariantsRequest {
  readonly types: readonly ProblemType[]
  /** The number of variants of each type. */
  readonly count: number
  readonly firstSeed: number
}

/** Thrown when a type has fewer different problems than requested. */
export class TooFewVariantsError extends Error {
  constructor(type: ProblemType, found: number) {
    super(`Found only ${formatCount(found, 'different problem')} of the type "${type.title}". Ask for fewer variants.`)
  }
}

export const maxVariantsPerProblemType = (typeCount: number): number => Math.floor(MAX_EXPORTED_PROBLEMS / typeCount)

/**
 * Generates problems from consecutive seeds, and skips each seed that repeats an earlier problem.
 * @param onProgress receives the completed fraction after each seed. It can throw to cancel the work.
 */
export async function generateProblemVariants(
  { types, count, firstSeed }: ProblemVariantsRequest,
  onProgress?: (fraction: number) => void | Promise<void>,
): Promise<ProblemVariants<ProblemType>[]> {
  const groups: ProblemVariants<ProblemType>[] = []
  for (const type of types) {
    const generate = await type.load()
    const problemsByPrompt = new Map<string, PracticeProblem>()
    let repeats = 0
    for (let seed = firstSeed; problemsByPrompt.size < count; seed = seed < MAX_PROBLEM_EXPORT_SEED ? seed + 1 : 0) {
      const problem = generate(seed)
      repeats = problemsByPrompt.has(problem.prompt) ? repeats + 1 : 0
      if (repeats === 0) problemsByPrompt.set(problem.prompt, problem)
      if (repeats === MAX_REPEATS) throw new TooFewVariantsError(type, problemsByPrompt.size)
      await onProgress?.((groups.length + problemsByPrompt.size / count) / types.length)
    }
    groups.push({ type, problems: [...problemsByPrompt.values()] })
  }
  return groups
}

/** Says where a problem's values come from. */
export const formatProblemSource = ({ seed, hasOwnValues }: PracticeProblem): string =>
  hasOwnValues ? 'own values' : `seed ${seed}`

/** Returns the title of an export: the name of its only type, or a general title for several types. */
export function formatProblemExportTitle(types: readonly ProblemVariants['type'][]): string {
  const [first] = types
  return first && types.length === 1 ? `${first.topic}: ${first.title}` : 'Distributed systems problems'
}

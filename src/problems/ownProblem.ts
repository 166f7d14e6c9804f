import { getSeedOfOwnProblem, type OwnProblem } from '../engine/lecture/ownProblem.ts'
import { findById, idsOfItems } from '../engine/text/collections.ts'
import { invalidInputResult, type ParsedInput, quoteUserInput } from '../engine/text/parsedInput.ts'
import { formatCount } from '../engine/text/plural.ts'
import { stripHeadlineMarkup } from '../narration/story/keyStepClaims.ts'
import { getOrCompute } from '../protocols/collections.ts'
import { type ExerciseDefinition, type SolvedProblem, solveTypedProblem } from './definition.ts'
import { findEarlierParts } from './earlierParts.ts'
import { EXERCISE_TYPES } from './exerciseTypes.ts'
import type { PracticeProblem, ProblemPart, SubmittedProblemAnswers } from './problem.ts'

/** Returns the problem with only the asked parts, and with the teacher's wording. */
export function toOwnPracticeProblem(typeId: string, solved: SolvedProblem, own: OwnProblem): PracticeProblem {
  const parts = solved.parts.filter((_, i) => own.parts?.includes(i + 1) ?? true)
  // A figure expects a value for each of the original parts.
  const expand = (values: SubmittedProblemAnswers | undefined, isUnaskedCorrect: boolean) =>
    values &&
    solved.parts.map((part) =>
      parts.includes(part) ? values[parts.indexOf(part)] : isUnaskedCorrect ? part.expected : undefined,
    )
  const wording = own.wording?.trim() || undefined
  const asked = parts.length < solved.parts.length ? parts : undefined
  // The search is too slow to repeat for each student and each keystroke.
  const positionsBySeed = new Map<number, { readonly positions: readonly number[] | undefined }>()
  return {
    ...solved,
    type: typeId,
    seed: getSeedOfOwnProblem(typeId, own),
    hasOwnValues: true,
    headline: wording ?? solved.headline,
    prompt: formatPrompt(solved, wording && stripHeadlineMarkup(wording), asked),
    parts,
    findEarlierPositions: (seed) =>
      getOrCompute(positionsBySeed, seed, () => {
        const earlier = findEarlierParts(typeId, own, solved.parts.length, seed)
        return { positions: earlier && parts.map((part) => earlier.indexOf(solved.parts.indexOf(part) + 1)) }
      }).positions,
    draw: (submitted, draft) => solved.draw(expand(submitted, true), expand(draft, false)),
  }
}

function formatPrompt(
  { prompt, givenText, rules }: SolvedProblem,
  wording: string | undefined,
  asked: readonly ProblemPart[] | undefined,
): string {
  if (wording === undefined && asked === undefined) return prompt
  const labels = asked?.map(({ label }) => `“${label}”`).join(', ')
  if (givenText !== undefined) return `${givenText} ${wording ?? `Fill in ${labels}.`} ${rules}`
  // The given values are mixed with the original task, so that text must stay.
  return [wording, prompt, labels && `Answer only ${labels}.`].filter(Boolean).join('\n')
}

function solveOwnProblem(
  typeId: string,
  definition: ExerciseDefinition,
  own: OwnProblem,
): ParsedInput<PracticeProblem> {
  const names = Object.keys(definition.fields)
  const unknown = Object.keys(own.values).find((name) => !names.includes(name))
  if (unknown !== undefined)
    return invalidInputResult(`There is no field ${quoteUserInput(unknown)}. The fields are ${names.join(', ')}.`)
  const { problem, error, field } = solveTypedProblem(definition, own.values)
  if (problem === undefined) return invalidInputResult(`${field ? `Field “${field}”: ` : ''}${error}`)
  const missing = own.parts?.find((number) => number > problem.parts.length)
  if (missing !== undefined)
    return invalidInputResult(
      `There is no part ${missing}. The problem has ${formatCount(problem.parts.length, 'part')}.`,
    )
  return { ok: true, value: toOwnPracticeProblem(typeId, problem, own) }
}

/** Solves untrusted values, or says why it cannot. Rejects only if the type's code cannot be loaded. */
export async function readOwnProblem(typeId: string, own: OwnProblem): Promise<ParsedInput<PracticeProblem>> {
  const type = findById(EXERCISE_TYPES, typeId)
  if (type) return solveOwnProblem(typeId, await type.loadExercise(), own)
  const known = idsOfItems(EXERCISE_TYPES).join(', ')
  return invalidInputResult(`There is no problem type named ${quoteUserInput(typeId)}. The types are ${known}.`)
}

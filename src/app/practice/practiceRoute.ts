import * as v from 'valibot'
import { type OwnProblem, ownProblemSchema } from '../../engine/lecture/ownProblem.ts'
import { idsOfItems, withoutItem } from '../../engine/text/collections.ts'
import { findSimilarNames, formatSuggestions } from '../../engine/text/similarNames.ts'
import { findProblemTypeOfUrl } from '../../loading/stored/readUrlNames.ts'
import type { ExerciseType } from '../../problems/definition.ts'

/** The problem that the URL after `#/practice` names. The page chooses a missing type or seed. */
export type PracticeRoute =
  | {
      readonly ok: true
      readonly type?: ExerciseType
      readonly seed?: number
      readonly ownValuesQuery?: string
      /** A teacher's problem, which has no form for its values. */
      readonly own?: OwnProblem
    }
  | { readonly ok: false; readonly type?: ExerciseType; readonly title: string; readonly advice: string }

const quote = (text: string) => `“${text.length > 40 ? `${text.slice(0, 40)}…` : text}”`

export function parsePracticeRoute(rest: string, types: readonly ExerciseType[]): PracticeRoute {
  const [name, ...seedParts] = withoutItem(rest.split('/'), '')
  if (name === undefined) return { ok: true }
  const type = findProblemTypeOfUrl(name, types)
  if (type === undefined) {
    const similar = findSimilarNames(name.slice(0, 40), idsOfItems(types))
    const suggestion = similar.length > 0 ? `${formatSuggestions(similar.map(quote))} ` : ''
    return {
      ok: false,
      title: `There is no problem type named ${quote(name)}`,
      advice: `${suggestion}Choose a problem type from the list.`,
    }
  }
  if (seedParts[0] === 'given') return parseOwnProblemRoute(type, seedParts.slice(1).join('/'))
  if (seedParts[0] === 'exercise' || !type.load) return { ok: true, type, ownValuesQuery: seedParts.slice(1).join('/') }
  const seed = seedParts.join('/')
  if (seed === '') return { ok: true, type }
  if (/^\d+$/.test(seed) && Number.isSafeInteger(Number(seed))) return { ok: true, type, seed: Number(seed) }
  return {
    ok: false,
    type,
    title: `${quote(seed)} is not a valid seed`,
    advice: 'The seed at the end of the link selects the problem. It must be a whole number, such as 4821.',
  }
}

function parseOwnProblemRoute(type: ExerciseType, encoded: string): PracticeRoute {
  try {
    return { ok: true, type, own: v.parse(ownProblemSchema, JSON.parse(decodeURIComponent(encoded))) }
  } catch {
    return {
      ok: false,
      type,
      title: 'This link is damaged',
      advice: 'It may have been cut off. Ask for the whole link.',
    }
  }
}

/** Returns the part of a URL that takes the place of the seed. */
export const formatOwnProblemSegment = (own: OwnProblem): string => `given/${encodeURIComponent(JSON.stringify(own))}`

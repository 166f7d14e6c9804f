import type { LectureDocument } from '../engine/lecture/lecture.ts'
import releasedPositions from './releasedLecturePositions.json' with { type: 'json' }

/** Earlier releases counted positions: `/study/7` in self-study mode, and `/section-2` or `/section-2.3.1` otherwise. */
const SUFFIX_WITH_POSITION = /^\/(study\/|section-)(\d+(?:\.\d+\.\d+)?)$/

/** The IDs of a lecture's sections and stops, in their order. A stop that self-study mode skips ends with `?`. */
type PositionTable = readonly { readonly id: string; readonly stops: readonly string[] }[]

function listPositions({ sections }: LectureDocument): PositionTable {
  return sections.map(({ id, stops }) => ({ id, stops: stops.map((stop) => stop.id + (stop.optional ? '?' : '')) }))
}

/**
 * Replaces a position with an ID in the part of a path that follows the lecture's name. Any other suffix, and a position
 * that the lecture does not have, stays as it is.
 */
export function upgradeScreenSuffix(suffix: string, name: string, lecture: LectureDocument): string {
  const [, mode, position] = SUFFIX_WITH_POSITION.exec(suffix) ?? []
  if (position === undefined) return suffix
  // A built-in lecture has changed since its positions were released, so they are looked up in a frozen table.
  const table = (releasedPositions as Record<string, PositionTable>)[name] ?? listPositions(lecture)
  const [first = 0, stop, screen = 1] = position.split('.').map(Number)
  const isStudying = mode === 'study/'
  const section = table[first - 1]
  const id = isStudying
    ? table.flatMap(({ stops }) => stops).filter((id) => !id.endsWith('?'))[first - 1]
    : stop === undefined
      ? section?.id
      : section?.stops[stop - 1]?.replace('?', '')
  return id === undefined ? suffix : `/${isStudying ? 'study' : 'screen'}/${id}/${screen}`
}

import { fnv1aHash } from '../text/fnv1aHash.ts'
import type { LectureDocument, LectureSection, StopFields, StopSource } from './lecture.ts'
import { type ItemKind, isItemKind, type LectureKeyStep } from './lectureKeyStep.ts'

type WithOptionalId<Item> = Omit<Item, 'id'> & { readonly id?: string | undefined }

export type LectureStopWithOptionalId = { readonly id?: string | undefined } & StopFields & StopSource

export interface LectureSectionWithOptionalIds extends Omit<WithOptionalId<LectureSection>, 'stops'> {
  readonly stops: readonly LectureStopWithOptionalId[]
}

export interface LectureWithOptionalIds extends Omit<WithOptionalId<LectureDocument>, 'sections'> {
  readonly sections: readonly LectureSectionWithOptionalIds[]
}

const MAX_DERIVED_ID_LENGTH = 40

const hashTextForId = (text: string): string => fnv1aHash(text).toString(36)

/**
 * Returns the ID of an item whose file gives it none, such as `a-ring` for "A ring". Stored progress and links depend
 * on the result, so this rule must never change.
 */
export function deriveIdFromTitle(title: string): string {
  const letters = title
    .normalize('NFKD')
    .toLowerCase()
    .replace(/[\p{M}'’]/gu, '')
  const words = (letters.match(/[a-z0-9]+/g) ?? []).join('-')
  const isWhole = /^[a-z]/.test(words) && words.length <= MAX_DERIVED_ID_LENGTH && !/(?![a-z])\p{L}/u.test(letters)
  return isWhole ? words : `id-${hashTextForId(title)}`
}

/** Returns the ID of a question, task or problem whose file gives it none. This rule must never change either. */
export const deriveIdFromHeadline = (kind: ItemKind, claim: string): string => `${kind}-${hashTextForId(claim)}`

type Titled = { readonly title: string }

/** Names a stop by its titles, as in "Placing keys/A ring". Repeated titles in a section are numbered. */
export function formatTitlePathOfStop(section: Titled & { readonly stops: readonly Titled[] }, stop: Titled): string {
  const repetition = section.stops.filter(({ title }) => title === stop.title).indexOf(stop)
  return `${section.title}/${stop.title}${repetition > 0 ? `/${repetition + 1}` : ''}`
}

interface ItemWithOptionalId {
  readonly id?: string | undefined
}

interface SectionOutline extends ItemWithOptionalId {
  readonly stops: readonly (ItemWithOptionalId & { readonly beats?: readonly ItemWithOptionalId[] | undefined })[]
}

/** Lists the IDs that a file gives to its sections, stops and key steps, each with the path of its field. */
export function listWrittenIds(sections: readonly SectionOutline[]): { id: string; path: string }[] {
  const at = ({ id }: ItemWithOptionalId, path: string) => (id === undefined ? [] : [{ id, path: `${path}.id` }])
  return sections.flatMap((section, i) => [
    ...at(section, `sections[${i}]`),
    ...section.stops.flatMap((stop, j) => [
      ...at(stop, `sections[${i}].stops[${j}]`),
      ...(stop.beats ?? []).flatMap((keyStep, k) => at(keyStep, `sections[${i}].stops[${j}].beats[${k}]`)),
    ]),
  ])
}

/** Gives an ID to the lecture and to each section, stop, question and task that has none. */
export function withLectureIds(lecture: LectureWithOptionalIds): LectureDocument {
  const taken = new Set(listWrittenIds(lecture.sections).map(({ id }) => id))
  const repetitions = new Map<string, number>()
  function withId<Item extends ItemWithOptionalId>(item: Item, wanted: string): Item & { id: string } {
    let id = item.id ?? wanted
    while (item.id === undefined && taken.has(id)) {
      repetitions.set(wanted, (repetitions.get(wanted) ?? 1) + 1)
      id = `${wanted}-${repetitions.get(wanted)}`
    }
    taken.add(id)
    // The ID is the first field in a saved file.
    return Object.assign({ id }, item, { id })
  }
  function withKeyStepId(keyStep: LectureKeyStep, { practice }: LectureStopWithOptionalId): LectureKeyStep {
    const { kind, claim } = keyStep
    const isItem = isItemKind(kind, lecture.assignment !== undefined)
    return isItem ? withId(keyStep, deriveIdFromHeadline(kind, practice ?? claim)) : keyStep
  }
  const idsOfTitles = lecture.sections.flatMap(({ stops }) => stops.map(({ title }) => deriveIdFromTitle(title)))
  const sections = lecture.sections.map((section) => ({
    ...withId(section, `section-${deriveIdFromTitle(section.title)}`),
    stops: section.stops.map((stop) => {
      // A unique title is enough, so the stop keeps its ID when it moves to another section.
      const short = deriveIdFromTitle(stop.title)
      const isUnique = idsOfTitles.indexOf(short) === idsOfTitles.lastIndexOf(short)
      const wanted = isUnique ? short : deriveIdFromTitle(formatTitlePathOfStop(section, stop))
      return { ...withId(stop, wanted), beats: stop.beats.map((keyStep) => withKeyStepId(keyStep, stop)) }
    }),
  }))
  const { schema, id = deriveIdFromTitle(lecture.title), ...fields } = lecture
  return { schema, id, ...fields, sections }
}

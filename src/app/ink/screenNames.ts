import type { LectureDocument, LectureScreen, LectureStop } from '../../engine/lecture/lecture.ts'
import type { LectureKeyStep } from '../../engine/lecture/lectureKeyStep.ts'
import { toCanonicalJson } from '../../engine/text/canonical.ts'
import { fnv1aHash } from '../../engine/text/fnv1aHash.ts'
import { readInkNames } from '../../loading/stored/readInk.ts'
import { DraftStore } from '../../store/drafts/DraftStore.ts'
import { draftToLecture, type LectureDraft, listDraftStops } from '../lecture/editor/model/lectureDraft.ts'
import { hasInkInDocument } from './inkStorage.ts'

/**
 * An edit can change the name of a key step, but its ink stays under the first name. For each lecture, this store maps
 * the current names to the names of the ink.
 */
const storedInkNames = new DraftStore<Readonly<Record<string, string>>>('inkNames.', readInkNames)

export const hashValue = (value: unknown): string => fnv1aHash(toCanonicalJson(value)).toString(36)

export const nameLectureDocument = ({ id }: LectureDocument): string => `lecture/${id}`

/** Only questions and tasks have IDs, so any other key step is known by its moment and headline. */
const nameKeyStep = ({ id, at, claim }: LectureKeyStep): string => id ?? hashValue([at ?? '', claim])

function nameKeyStepsOfStop({ id, beats }: LectureStop): string[] {
  const names = beats.map(nameKeyStep)
  return names.map((name, i) => [id, name, names.slice(0, i + 1).filter((other) => other === name).length].join('/'))
}

/** Names a screen so that it keeps its name when it is edited, and when other screens are added, removed or moved. */
export function nameLectureScreen(lecture: LectureDocument, screen: LectureScreen): string {
  const section = lecture.sections[screen.section]
  const stop = screen.stop === undefined ? undefined : section?.stops[screen.stop]
  if (stop === undefined) return section?.id ?? ''
  if (stop.kind === 'pdf') return stop.id
  const name = nameKeyStepsOfStop(stop)[screen.keyStep ?? 0] ?? stop.id
  return (storedInkNames.read(lecture.id)?.[name] ?? name) + (screen.part ? `/${screen.part}` : '')
}

/** Maps the editor's ID of each key step to the name that the key step has in the presented lecture. */
function nameKeyStepsOfDraft(draft: LectureDraft): Map<string, string> {
  const names = draftToLecture(draft).sections.flatMap(({ stops }) => stops.flatMap(nameKeyStepsOfStop))
  const keySteps = listDraftStops(draft).flatMap(({ beats }) => beats)
  return new Map(keySteps.map(({ id }, i) => [id, names[i] ?? id]))
}

/** Keeps the ink on each key step through an edit of the draft, or the undo of an edit. */
export function keepInkThroughEdit(before: LectureDraft, after: LectureDraft): void {
  const stored = storedInkNames.read(after.id)
  if (stored === undefined && !hasInkInDocument({ document: nameLectureDocument(after), screen: '' })) return
  const known = new Map(Object.entries(stored ?? {}))
  const [oldNames, newNames] = [nameKeyStepsOfDraft(before), nameKeyStepsOfDraft(after)]
  const inkNames = new Map(known)
  const inkOfKeySteps = new Map([...oldNames].map(([id, name]) => [id, known.get(name) ?? name]))
  const taken = new Set([...known.values(), ...inkOfKeySteps.values()])
  for (const [id, name] of oldNames) {
    inkNames.delete(name)
    // A removed key step is listed by its ID, so that Undo restores it with its ink.
    if (!newNames.has(id)) inkNames.set(id, known.get(name) ?? name)
  }
  for (const [id, name] of newNames) {
    // A new key step may have the headline that another key step had when it got its ink.
    const inkName = inkOfKeySteps.get(id) ?? known.get(id) ?? (taken.has(name) ? id : name)
    inkNames.delete(id)
    if (inkName === name) inkNames.delete(name)
    else inkNames.set(name, inkName)
  }
  if (inkNames.size > 0) storedInkNames.write(after.id, Object.fromEntries(inkNames), false)
  else storedInkNames.delete(after.id)
}

import { listOutlineItems } from '../../../../src/app/lecture/editor/model/draftEdits.ts'
import {
  createLectureDraft,
  EMPTY_LECTURE,
  type LectureDraft,
  listDraftStops,
} from '../../../../src/app/lecture/editor/model/lectureDraft.ts'
import { withLectureIds } from '../../../../src/engine/lecture/lectureIds.ts'
import { withKinds } from '../../../../src/loading/screenKinds.ts'

export const sampleStop = (title: string, ...claims: string[]) =>
  withKinds({
    title,
    scenario: `scenario-${title}`,
    beats: claims.map((claim) => ({ at: 'start', claim, check: [] })),
  })

export const SAMPLE_LECTURE = withLectureIds({
  ...EMPTY_LECTURE,
  sections: [
    { title: 'A', stops: [sampleStop('a', '1', '2', '3'), sampleStop('b', '4')] },
    { title: 'B', stops: [] },
    { title: 'C', stops: [sampleStop('c', '5')] },
  ],
})

export const sampleDraft = () => createLectureDraft(SAMPLE_LECTURE)

/** Writes a draft as "A a123 b4 B": section titles, and each stop's title followed by its headlines. */
export const outlineOf = (draft: LectureDraft) =>
  listOutlineItems(draft)
    .map((item) => item.title + ('beats' in item ? item.beats.map(({ claim }) => claim).join('') : ''))
    .join(' ')

/** Returns the id of the item with this title or headline. */
export function idOf(draft: LectureDraft, name: string): number {
  const keySteps = listDraftStops(draft).flatMap(({ beats }) => beats)
  return (listOutlineItems(draft).find(({ title }) => title === name) ?? keySteps.find(({ claim }) => claim === name))
    .id
}

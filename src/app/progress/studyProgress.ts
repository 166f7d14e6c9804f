import * as v from 'valibot'
import { create } from 'zustand'
import { DraftStore } from '../../store/drafts/DraftStore.ts'

const lectureProgressSchema = v.object({
  /** The ID of a built-in lecture, or "lecture:" and the title of the user's own lecture. */
  id: v.string(),
  /** The key of the stop that was open last. */
  current: v.string(),
  /** The keys of the finished stops. */
  finished: v.array(v.string()),
  /** For each question that the student has answered, its headline and the text of the choice. */
  answers: v.array(v.object({ question: v.string(), choice: v.string() })),
})

const progressSchema = v.object({
  /** The lecture that was studied last is at the end. */
  lectures: v.array(lectureProgressSchema),
})

export type LectureStudyProgress = v.InferOutput<typeof lectureProgressSchema>
export type StudyProgress = v.InferOutput<typeof progressSchema>

const NO_STUDY_PROGRESS: StudyProgress = { lectures: [] }

const storedProgress = new DraftStore('progress', (stored) => v.parse(progressSchema, stored))

const readProgress = (): StudyProgress => storedProgress.read('') ?? NO_STUDY_PROGRESS

export const useStudyProgress = create<StudyProgress>(readProgress)

/** A stop is identified by its titles, so that progress survives when an author adds or reorders stops. */
export const formatStopKey = (section: { readonly title: string }, stop: { readonly title: string }): string =>
  `${section.title}/${stop.title}`

export const findLectureStudyProgress = ({ lectures }: StudyProgress, id: string): LectureStudyProgress | undefined =>
  lectures.find((lecture) => lecture.id === id)

/** Applies a change to the stored progress, which another tab may have changed since this tab read it. */
export function updateLectureStudyProgress(
  id: string,
  change: (progress: LectureStudyProgress) => Partial<LectureStudyProgress>,
): void {
  const all = readProgress()
  const before = findLectureStudyProgress(all, id) ?? { id, current: '', finished: [], answers: [] }
  const progress = {
    ...all,
    lectures: [...all.lectures.filter((lecture) => lecture !== before), { ...before, ...change(before) }],
  }
  useStudyProgress.setState(progress)
  storedProgress.write('', progress, false)
}

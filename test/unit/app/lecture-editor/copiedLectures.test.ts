import { expect, test } from 'vitest'
import { createLectureDraft, draftToLecture } from '../../../../src/app/lecture/editor/model/lectureDraft.ts'
import { truncateOverlongFields } from '../../../../src/app/lecture/editor/model/longTexts.ts'
import { lectureToJsonValue, serializeLecture } from '../../../../src/engine/lecture/lecture.ts'
import { findAnswersWithoutQuestion } from '../../../../src/loading/lectureKeyStepErrors.ts'
import { LECTURE_AND_CHAPTER_IDS, publicLecture } from '../../../support/lectures.ts'

test.for(LECTURE_AND_CHAPTER_IDS)('a copy of %s is saved unchanged', async (name) => {
  const lecture = await publicLecture(name)
  const saved = truncateOverlongFields(draftToLecture(createLectureDraft(lecture))).lecture
  expect(lectureToJsonValue(saved)).toEqual(lectureToJsonValue(lecture))
  // A saved file lists the key steps of every stop, also where the original leaves them to the scenario.
  expect(findAnswersWithoutQuestion(JSON.parse(serializeLecture(saved)))).toEqual([])
})

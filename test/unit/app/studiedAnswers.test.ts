import { expect, test } from 'vitest'
import { listStudiedAnswers, listStudyStops } from '../../../src/app/lecture/study/studyStops.ts'
import type { LectureStudyProgress } from '../../../src/app/progress/lectureProgress.ts'
import { readLectureText } from '../../support/lectures.ts'
import { formatOwnQuestions, OWN_QUESTIONS } from '../../support/ownQuestions.ts'

const stops = listStudyStops(await readLectureText(formatOwnQuestions(OWN_QUESTIONS, {})))

test.each([
  [{ id: 'hops', choice: '4.6 hops' }, [true]],
  [{ id: 'hops', choice: '10' }, [false]],
  [{ id: 'hops', choice: 'A choice of an earlier version' }, []],
  [{ id: 'name', choice: '“Finger table”' }, [true]],
  [{ id: 'name', choice: 'the table of fingers' }, []],
  [{ id: 'explain', choice: 'By their hash.' }, []],
  [{ id: 'faults', choice: 'Crash; Partition', selected: ['Crash', 'Partition'] }, [true]],
  [{ id: 'faults', choice: 'Crash' }, [false]],
  [{ id: 'faults', choice: 'Crash; Removed', selected: ['Crash', 'Removed'] }, []],
])('the stored answer %j has the verdicts %j', (answer, verdicts) => {
  const progress = { answers: [{ question: '', ...answer }] } as LectureStudyProgress
  expect(listStudiedAnswers(stops, progress).map(({ chosen }) => chosen.correct)).toEqual(verdicts)
})

import slidesOfLessons from 'virtual:lesson-slides'
import { expect, test } from 'vitest'
import { describeSlidesOfLessons } from '../../../scripts/lessonSlides.ts'
import type { LectureFile } from '../../../src/engine/lecture/lectureSchema.ts'

const createLecture = (title: string, stops: object[]) => ({ title, sections: [{ stops }] }) as LectureFile

test.each([
  [['slide 3', 'slide 3'], 'slide 3'],
  [['slides 4 and 5', 'slide 5'], 'slides 4–5'],
  [['slides 23 to 27', 'slides 9, 10', 'slide 2', 'after slide 60'], 'slides 2, 9–10, 23–27'],
  [['after slide 60'], 'after slide 60'],
  [['the slide on the runtime', 'the slide on the barrier'], 'slide on the runtime'],
])('stops with the slides %j give "%s"', (slides, text) => {
  const stops = slides.map((reference) => ({ scenario: 'lesson', slides: reference }))
  expect(describeSlidesOfLessons([createLecture('Lecture 1', stops)])).toEqual({ lesson: `Lecture 1, ${text}` })
})

test('a page can be in two lectures, and a stop without slides or a built-in lesson is skipped', () => {
  const page = { page: 'chord/directory', slides: 'slide 8' }
  const lectures = [
    createLecture('A', [page, { scenario: 'x' }]),
    createLecture('B', [page, { scenario: {}, slides: 'slide 1' }]),
  ]
  expect(describeSlidesOfLessons(lectures)).toEqual({ 'chord/directory': 'A, slide 8; B, slide 8' })
})

test('the app gets the slides of the built-in lectures', () => {
  expect(slidesOfLessons['chord-join-50']).toBe('Lecture 1, slides 15–28')
})

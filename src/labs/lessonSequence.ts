import type { Lesson, LessonLink } from './lesson.ts'

/**
 * Links each lesson of a lab to the next lesson.
 *
 * @param lessons by scenario name, in teaching order.
 * @param afterLast the link that follows the last lesson.
 */
export function addNextLessonLinks(
  lab: string,
  lessons: Readonly<Record<string, Omit<Lesson, 'next'>>>,
  afterLast: LessonLink,
): Record<string, Lesson> {
  const entries = Object.entries(lessons)
  const destinations = entries.map(([name, { subject }]) => ({ title: subject, path: `/${lab}/${name}` }))
  return Object.fromEntries(
    entries.map(([name, lesson], i) => [name, { ...lesson, next: destinations[i + 1] ?? afterLast }]),
  )
}

/** The lectures that follow the course's slides. The chapters are in the catalog of topics. */
export const PREPARED_LECTURES = [
  { id: 'lecture-1', title: 'Lecture 1' },
  { id: 'lecture-2', title: 'Lecture 2' },
] as const

/** Returns the name of a prepared lecture's core in a URL. */
export const formatCoreId = (id: string): string => `${id}-core`

/** Returns the ID of the whole lecture if `id` names the core of a prepared lecture, and otherwise `id` itself. */
export const toWholeLectureId = (id: string): string =>
  PREPARED_LECTURES.find((lecture) => formatCoreId(lecture.id) === id)?.id ?? id

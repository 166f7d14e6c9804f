/** The lectures that follow the course's slides. The chapters are in the catalog of topics. */
export const PREPARED_LECTURES = [
  { id: 'lecture-1', title: 'Lecture 1' },
  { id: 'lecture-2', title: 'Lecture 2' },
] as const
